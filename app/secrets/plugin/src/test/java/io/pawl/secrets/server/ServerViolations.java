// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import com.nimbusds.jwt.SignedJWT;
import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.core.Node;
import io.pawl.domain.fault.Sentinel;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.features.kv.KvFeature;
import org.bouncycastle.asn1.x500.X500Name;

/** A server that knows what only the wiring and the subcommands may, and has an unlisted error. */
interface ServerViolations {
  PawlClient client();

  default KvFeature feature() {
    return new KvFeature();
  }

  Node coreApi();

  OfflineLog adapter();

  X500Name subject();

  SignedJWT token();

  record Unlisted(String name, Sentinel.Definition definition) implements Sentinel {}
}
