// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.LogOutline.Kind;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.rotation.KekChange;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.wire.Decoded;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What a command in the log reveals without a key, apart from its wrapped keys.
///
/// @param description empty for a routine command, which the report only counts
/// @param writers the registrations that the command carries
record VisibleCommand(Kind kind, Optional<String> description, List<Registration> writers) {
  static final VisibleCommand MALFORMED = routine(Kind.MALFORMED);

  /// Returns the commands in an entry. A configuration, or a malformed entry, counts as one.
  static List<VisibleCommand> allIn(DecodedEntry entry) {
    Optional<List<String>> members = entry.members();
    if (members.isPresent()) {
      return List.of(ofConfiguration(members.get()));
    }
    return entry
        .proposals()
        .map(proposals -> proposals.stream().map(it -> of(it.command())).toList())
        .orElse(List.of(MALFORMED));
  }

  /// The switch is on the opcode, so that a new command does not compile until it is described.
  private static VisibleCommand of(Command command) {
    return switch (opcodeOf(command)) {
      case SEALED -> routine(Kind.ENCRYPTED);
      case COMMIT, CLAIM -> MALFORMED; // No leader appends these without their envelope.
      case EXPIRE_RESULTS -> routine(Kind.EXPIRE_RESULTS);
      case NOOP -> routine(Kind.NOOP);
      case REGISTER -> ofRegistration(((Register) command).registration());
      case BOOTSTRAP -> ofBootstrap((KeyChange.Bootstrap) command);
      case ROTATE -> ofRotation((KeyChange.Rotate) command);
      case AUTO_ROTATE -> ofRotation(((KeyChange.AutoRotate) command).rotation());
      case RETIRE -> event(Kind.RETIRE, "retire key " + ((KeyChange.Retire) command).key());
      case SCHEDULE_ROTATION -> ofSchedule((KeyChange.ScheduleRotation) command);
      case REPLACE_KEK ->
          event(Kind.REPLACE_KEK, "wrap all keys with KEK " + ((KekChange.Replace) command).to());
      case RELEASE_KEK -> event(Kind.RELEASE_KEK, "release the former KEKs");
      case UPGRADE ->
          event(Kind.UPGRADE, "raise the cluster version to " + ((Upgrade) command).target());
    };
  }

  /// The opcode is the first byte of an encoded command.
  private static Opcode opcodeOf(Command command) {
    return Decoded.parse(command.encode().prefix(1), CoreError.ENTRY_MALFORMED, Opcode::read)
        .orElseThrow();
  }

  private static VisibleCommand ofConfiguration(List<String> members) {
    return event(Kind.CONFIGURATION, Printable.of("members " + String.join(", ", members)));
  }

  private static VisibleCommand routine(Kind kind) {
    return new VisibleCommand(kind, Optional.empty(), List.of());
  }

  private static VisibleCommand event(Kind kind, String description) {
    return new VisibleCommand(kind, Optional.of(description), List.of());
  }

  private static VisibleCommand ofRegistration(Registration writer) {
    String description =
        "register epoch %s of slot %s under key %s"
            .formatted(writer.epoch().value(), writer.node().slot(), writer.dek());
    return new VisibleCommand(Kind.REGISTER, Optional.of(description), List.of(writer));
  }

  private static VisibleCommand ofBootstrap(KeyChange.Bootstrap keys) {
    String description =
        "add storage key %s and raft key %s, wrapped with KEK %s"
            .formatted(keys.storage().id(), keys.raft().id(), keys.kek());
    return new VisibleCommand(Kind.BOOTSTRAP, Optional.of(description), keys.cohort());
  }

  private static VisibleCommand ofRotation(KeyChange.Rotate rotation) {
    String description =
        "add %s key %s, wrapped with KEK %s"
            .formatted(Json.name(rotation.purpose()), rotation.key().id(), rotation.kek());
    List<Registration> writers = rotation.proposer().stream().toList();
    for (Registration writer : writers) {
      description +=
          ", and register epoch %s of slot %s"
              .formatted(writer.epoch().value(), writer.node().slot());
    }
    return new VisibleCommand(Kind.ROTATE, Optional.of(description), writers);
  }

  private static VisibleCommand ofSchedule(KeyChange.ScheduleRotation schedule) {
    return event(
        Kind.SCHEDULE_ROTATION,
        schedule.period() == 0
            ? "stop rotating keys"
            : "rotate keys every " + Duration.ofMillis(schedule.period()));
  }
}
