# SPDX-License-Identifier: Apache-2.0
"""Calls hvac against the server in $VAULT_ADDR. It passes against Vault as well."""

import base64
import os
import unittest

import hvac
from hvac.exceptions import Forbidden, InvalidPath, InvalidRequest


def connect(token=None):
    return hvac.Client(token=token, verify=os.environ["VAULT_CACERT"])


root = connect()


class HvacTest(unittest.TestCase):
    def test_status(self):
        self.assertTrue(root.is_authenticated())
        self.assertTrue(root.sys.is_initialized())
        self.assertFalse(root.sys.is_sealed())
        # As in Vault, the leader returns 200 and a follower 429.
        self.assertIn(root.sys.read_health_status().status_code, (200, 429))
        self.assertFalse(connect(token="wrong").is_authenticated())

    def test_kv_version_1(self):
        root.sys.enable_secrets_engine("kv", path="hvac-v1")
        kv, at = root.secrets.kv.v1, {"mount_point": "hvac-v1"}
        kv.create_or_update_secret("app/db", {"password": "one"}, **at)
        kv.create_or_update_secret("app/db", {"password": "two"}, **at)
        self.assertEqual(kv.read_secret("app/db", **at)["data"], {"password": "two"})
        self.assertEqual(root.list("hvac-v1/app")["data"]["keys"], ["db"])
        kv.delete_secret("app/db", **at)
        self.assertRaises(InvalidPath, kv.read_secret, "app/db", **at)
        root.sys.disable_secrets_engine("hvac-v1")

    def test_kv_version_2(self):
        root.sys.enable_secrets_engine("kv", path="hvac-v2", options={"version": "2"})
        kv, at = root.secrets.kv.v2, {"mount_point": "hvac-v2"}
        kv.configure(max_versions=5, **at)
        kv.update_metadata("db", cas_required=True, **at)
        self.assertRaises(InvalidRequest, kv.create_or_update_secret, "db", {"a": 1}, **at)
        kv.create_or_update_secret("db", {"a": 1}, cas=0, **at)
        kv.patch("db", {"b": 2}, **at)
        secret = kv.read_secret_version("db", **at)["data"]
        self.assertEqual(secret["data"], {"a": 1, "b": 2})
        self.assertTrue(kv.read_secret_metadata("db", **at)["data"]["cas_required"])
        self.assertEqual(kv.list_secrets("", **at)["data"]["keys"], ["db"])
        root.sys.disable_secrets_engine("hvac-v2")

    def test_transit(self):
        root.sys.enable_secrets_engine("transit", path="hvac-transit")
        transit, at = root.secrets.transit, {"mount_point": "hvac-transit"}
        plaintext = base64.b64encode(b"s3cret").decode()
        transit.create_key("app", **at)
        old = transit.encrypt_data("app", plaintext, **at)["data"]["ciphertext"]
        transit.rotate_key("app", **at)
        new = transit.rewrap_data("app", old, **at)["data"]["ciphertext"]
        transit.update_key_configuration("app", min_encryption_version=2, **at)
        transit.update_key_configuration("app", min_decryption_version=2, **at)
        transit.trim_key("app", 2, **at)
        self.assertRaises(InvalidRequest, transit.decrypt_data, "app", old, **at)
        self.assertEqual(list(transit.read_key("app", **at)["data"]["keys"]), ["2"])

        key = transit.generate_data_key("app", "plaintext", **at)["data"]
        batch = [{"ciphertext": new}, {"ciphertext": key["ciphertext"]}]
        results = transit.decrypt_data("app", "", batch_input=batch, **at)["data"]["batch_results"]
        self.assertEqual([each["plaintext"] for each in results], [plaintext, key["plaintext"]])
        self.assertEqual(transit.list_keys(**at)["data"]["keys"], ["app"])
        transit.update_key_configuration("app", deletion_allowed=True, **at)
        transit.delete_key("app", **at)
        self.assertRaises(InvalidPath, transit.read_key, "app", **at)
        root.sys.disable_secrets_engine("hvac-transit")

    def test_approle_login_with_a_policy(self):
        policy = {"path": {"secret/data/hvac/*": {"capabilities": ["create"]}}}
        root.sys.create_or_update_policy("hvac", policy)
        self.assertIn("secret/data/hvac/*", root.sys.read_policy("hvac")["rules"])
        root.sys.enable_auth_method("approle", path="hvac")
        roles, at = root.auth.approle, {"mount_point": "hvac"}
        roles.create_or_update_approle("app", token_policies=["hvac"], token_ttl="1h", **at)
        role_id = roles.read_role_id("app", **at)["data"]["role_id"]
        secret_id = roles.generate_secret_id("app", **at)["data"]["secret_id"]

        app = connect(token="")
        self.assertRaises(InvalidRequest, app.auth.approle.login, role_id, "wrong", **at)
        app.auth.approle.login(role_id, secret_id, **at)
        write = app.secrets.kv.v2.create_or_update_secret
        write("hvac/a", {"a": 1})
        self.assertRaises(Forbidden, write, "hvac/a", {"a": 2})
        self.assertEqual(app.auth.token.renew_self()["auth"]["lease_duration"], 3600)
        app.auth.token.revoke_self()
        self.assertFalse(app.is_authenticated())

    def test_revoking_a_token(self):
        auth = root.auth.token.create(policies=["default"], ttl="1h")["auth"]
        child = connect(token=auth["client_token"])
        self.assertTrue(child.is_authenticated())
        root.auth.token.revoke_accessor(auth["accessor"])
        self.assertFalse(child.is_authenticated())


unittest.main(warnings="ignore")
