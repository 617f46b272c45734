# One of three Vault nodes. There is no seal block, so people unseal it with key shares.
ui           = true
api_addr     = "https://vault1.example.com:8200"
cluster_addr = "https://vault1.example.com:8201"

disable_mlock = true

listener "tcp" {
  address         = "0.0.0.0:8200"
  cluster_address = "0.0.0.0:8201"
  tls_cert_file   = "/opt/vault/tls/tls.crt"
  tls_key_file    = "/opt/vault/tls/tls.key"
}

storage "raft" {
  path    = "/opt/vault/data"
  node_id = "vault1"

  retry_join {
    leader_api_addr     = "https://vault1.example.com:8200"
    leader_ca_cert_file = "/opt/vault/tls/ca.crt"
  }
  retry_join {
    leader_api_addr     = "https://vault2.example.com:8200"
    leader_ca_cert_file = "/opt/vault/tls/ca.crt"
  }
  retry_join {
    leader_api_addr     = "https://vault3.example.com:8200"
    leader_ca_cert_file = "/opt/vault/tls/ca.crt"
  }
}
