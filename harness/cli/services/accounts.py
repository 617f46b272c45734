"""A service for tests. GET /NAME uses the account that it got for NAME, and tries to reach the data of a neighbour.

It answers 200 if its own access works and the neighbour's data is refused, and 400 with the reason if not.
"""

import os
import traceback
from collections.abc import Callable
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import botocore.exceptions
import botocore.session
import hvac
import psycopg2
import redis
import requests

ENV = os.environ
NAME, NEIGHBOUR, AUTHORITY = ENV["NAME"], ENV["NEIGHBOUR"], ENV["SSL_CERT_FILE"]
S3 = botocore.session.get_session().create_client("s3", endpoint_url=ENV["S3_URL"], verify=AUTHORITY)


def expect_refusal(words: str, attempt: Callable[[], Any]) -> None:
    try:
        attempt()
    except (psycopg2.Error, redis.RedisError, hvac.exceptions.VaultError, botocore.exceptions.ClientError) as error:
        assert words in str(error), error
        return
    raise AssertionError("the neighbour's data was not refused")


def use_vault() -> None:
    vault = hvac.Client(ENV["VAULT_ADDR"], ENV["VAULT_TOKEN"], verify=AUTHORITY)
    vault.write(ENV["VAULT_PATH"] + "/owner", data={"name": NAME})
    assert vault.read(ENV["VAULT_PATH"] + "/owner")["data"]["data"] == {"name": NAME}
    drawn = vault.read(ENV["VAULT_PATH"] + "/secrets/signing_key")["data"]["data"]["value"]
    assert len(drawn) == 64 and drawn == Path(ENV["SIGNING_KEY_FILE"]).read_text()
    expect_refusal("permission denied", lambda: vault.read(f"secret/data/{NEIGHBOUR}/secrets/signing_key"))
    expect_refusal("permission denied", lambda: vault.read("secret/data/identity/keys"))


def use_postgres() -> None:
    url = Path(ENV["DATABASE_URL_FILE"]).read_text()
    assert "sslmode=verify-full" in url
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute("INSERT INTO visits VALUES (%s) RETURNING current_user, current_database()", (NAME,))
        assert cursor.fetchone() == (ENV["DATABASE"], ENV["DATABASE"])
    expect_refusal("permission denied", lambda: psycopg2.connect(url, dbname="svc_" + NEIGHBOUR.replace("-", "_")))


def use_redis() -> None:
    with redis.Redis.from_url(ENV["REDIS_URL"], ssl_ca_certs=AUTHORITY, decode_responses=True) as cache:
        cache.set("owner", NAME, nx=True)
        assert cache.get("owner") == NAME
        other = 3 - int(ENV["REDIS_DATABASE"])
        expect_refusal("no permissions", lambda: cache.execute_command("SELECT", other))
        expect_refusal("no permissions", lambda: cache.swapdb(0, other))


def use_objectstore() -> None:
    S3.put_object(Bucket=ENV["BUCKET"], Key="owner", Body=NAME.encode())
    assert S3.get_object(Bucket=ENV["BUCKET"], Key="owner")["Body"].read() == NAME.encode()
    expect_refusal("AccessDenied", lambda: S3.get_object(Bucket="svc-" + NEIGHBOUR, Key="owner"))


def use_identity() -> None:
    def call(method: str, url: str, **arguments: Any) -> requests.Response:
        return requests.request(method, url, verify=AUTHORITY, timeout=5, **arguments)

    provider = call("GET", ENV["ISSUER"] + "/.well-known/openid-configuration").json()
    assert provider["issuer"] == ENV["ISSUER"]
    form = {"grant_type": "client_credentials", "scope": "openid urn:zitadel:iam:org:project:id:zitadel:aud"}
    granted = call("POST", provider["token_endpoint"], data=form, auth=(ENV["CLIENT_ID"], ENV["CLIENT_SECRET"])).json()
    bearer = {"Authorization": "Bearer " + granted["access_token"]}
    assert call("GET", provider["userinfo_endpoint"], headers=bearer).json()["sub"]
    user = {"userName": "intruder", "name": "intruder"}
    refusal = call("POST", ENV["ISSUER"] + "/management/v1/users/machine", headers=bearer, json=user)
    assert "membership not found" in refusal.text, refusal.text


USES = {"vault": use_vault, "postgres": use_postgres, "redis": use_redis, "objectstore": use_objectstore,
        "identity": use_identity}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        status, text = 200, ""
        try:
            USES[self.path[1:]]()
        except Exception as error:
            traceback.print_exc()
            status, text = 400, repr(error)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())


if __name__ == "__main__":
    login = Path(ENV["DATABASE_URL_FILE"]).read_text(), Path(ENV["DATABASE_USER_FILE"]).read_text()
    with closing(psycopg2.connect(login[0], user=login[1])) as database, database:
        database.cursor().execute("CREATE TABLE IF NOT EXISTS visits (name text)")
    ThreadingHTTPServer(("0.0.0.0", int(ENV["PORT"])), Handler).serve_forever()
