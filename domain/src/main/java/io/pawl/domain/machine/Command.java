// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * A change to the replicated state, which travels through the log as bytes.
 *
 * <p>Every member decides every command, in log order. A decision reads only the command and the
 * state, never a clock, a random number or a setting, so all members reach the same result.
 *
 * <p>Each command belongs to a {@link Slice}, a group of related commands and tables, which
 * supplies its decoder.
 */
public interface Command {
  /**
   * Applies this command or refuses it. The {@link StateMachine} calls this once per request, and
   * discards the writes of a refused command.
   *
   * <p>A refusal is stored, and all members must store the same one. Once a command has been
   * released, the order of its checks therefore must not change.
   *
   * @param tx reads the state and collects this command's writes
   */
  StoredResult decide(CommandTransaction tx);

  /**
   * Writes the opcode, which identifies the type of command, and then the fields. A decoded command
   * must yield its original bytes.
   */
  void writeTo(ByteWriter out);

  default Bytes encode() {
    ByteWriter out = new ByteWriter();
    writeTo(out);
    return out.toBytes();
  }

  /**
   * The cluster version that introduced this command, or the newest field that it uses. Members are
   * upgraded one at a time, and an older release cannot decode a newer command, so the command is
   * refused until the whole cluster has reached this version. Delete an override once its version
   * has become the minimum.
   */
  default ClusterVersion since() {
    return ClusterVersion.MINIMUM;
  }
}
