"""The rules that keep the traffic of the node and its pods inside the cluster."""

POD_SUBNET = "198.19.0.0/17"
SERVICE_SUBNET = "198.19.128.0/20"
# The rules are tested with a packet to this address, which is routed to the loopback device meanwhile.
PROBE = "198.19.255.254"
# Docker's resolver forwards queries from outside the node's network, past the other rules.
DOCKER_RESOLVER = "127.0.0.11"


def script(node_address: str) -> str:
    """Returns a bash script for the node that sets the rules and tests them. Services are translated to pods first."""
    return f"""set -eu
ip route replace unreachable {POD_SUBNET}
rule() {{ iptables -w -t "$1" -C "${{@:3}}" 2>/dev/null || iptables -w -t "$1" "${{@:2}}"; }}
chain() {{
  iptables-restore -w --noflush <<END
*$1
:STAGING-EGRESS - [0:0]
-A STAGING-EGRESS -m conntrack --ctdir REPLY -j RETURN
-A STAGING-EGRESS -d 127.0.0.0/8,{POD_SUBNET},{node_address} -j RETURN
-A STAGING-EGRESS -j $2
COMMIT
END
}}
# REJECT lets a client fail at once. DROP in mangle catches what kube-proxy's chains accept ahead of it.
chain filter REJECT
chain mangle DROP
rule filter -I OUTPUT -j STAGING-EGRESS
rule filter -I FORWARD -j STAGING-EGRESS
rule mangle -I POSTROUTING -j STAGING-EGRESS
rule filter -I INPUT -d {DOCKER_RESOLVER} -m conntrack --ctdir ORIGINAL -j REJECT
if grep -qsw eth0 /proc/net/if_inet6; then
  ip6tables -w -t mangle -C POSTROUTING -o eth0 -j DROP 2>/dev/null || ip6tables -w -t mangle -I POSTROUTING -o eth0 -j DROP
fi
ip route replace {PROBE} dev lo
answer=$(LC_ALL=C bash -c 'echo >/dev/udp/{PROBE}/9' 2>&1 || true)
ip route del {PROBE} dev lo
case $answer in
  *'not permitted'*) ;;
  *) echo "a test packet was not refused: $answer" >&2; exit 1 ;;
esac
"""
