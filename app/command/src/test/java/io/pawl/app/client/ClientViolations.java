// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.ports.log.Applier;
import org.bouncycastle.asn1.x500.X500Name;

/// A client that knows an adapter, the state machine and Bouncy Castle.
interface ClientViolations {
  OfflineLog adapter();

  Applier applier();

  X500Name subject();
}
