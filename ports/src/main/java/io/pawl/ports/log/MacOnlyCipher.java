// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.commit.Confidential;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import java.util.List;
import java.util.function.BinaryOperator;

/// Protects a log with nothing but a [LogMac]. Such a log cannot keep a secret, so its leader
/// refuses every command that is encrypted or ought to be.
public final class MacOnlyCipher implements LogCipher {
  private final LogMac mac;

  public MacOnlyCipher(LogMac mac) {
    this.mac = mac;
  }

  @Override
  public Proposal admit(Proposal proposal) {
    if (proposal.command() instanceof Confidential) {
      throw CoreError.INPUT_MALFORMED.fault("This log is not encrypted, so it takes no secrets.");
    }
    return open(proposal);
  }

  @Override
  public Proposal open(Proposal proposal) {
    if (proposal.command() instanceof SealedCommand) {
      throw CoreError.INPUT_MALFORMED.fault("This log cannot decrypt a command.");
    }
    return proposal;
  }

  @Override
  public BinaryOperator<byte[]> mac(List<Proposal> entry) {
    return mac::authenticate;
  }

  @Override
  public byte[] macConfiguration(byte[] context) {
    return mac.authenticate(new byte[0], context);
  }

  @Override
  public byte[] verify(byte[] envelope, byte[] context) {
    return mac.verify(envelope, context);
  }

  /// A member has the only key from its start.
  @Override
  public boolean isWaitingFor(DekId key) {
    return false;
  }

  /// No key is ever retired, so an entry under an unknown one is left to fail its verification.
  @Override
  public boolean accepts(DekId key) {
    return true;
  }
}
