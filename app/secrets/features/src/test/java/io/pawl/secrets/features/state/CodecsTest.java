// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.access.Premise;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The codecs for log entries and rows are strict: corrupt input is either rejected, or decodes to a
 * value that encodes to exactly that input.
 */
@Domain(FeatureArbitraries.class)
class CodecsTest {
  private static final Pattern DECODING_ERROR = Pattern.compile(".*_(MALFORMED|VERSION_UNKNOWN)");

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Far more than a decoder needs to allocate for the inputs of these tests. */
  private static final long MAX_ALLOCATED_BYTES = 1 << 20;

  @Property
  void entries_round_trip(@ForAll @Size(max = 3) List<Command> commands) {
    List<Proposal> proposals = proposals(commands);

    assertThat(CATALOG.decodeEntry(Proposal.encode(proposals)))
        .isEqualTo(new Decoded.Value<>(proposals));
  }

  static List<Command> signOnCommands() {
    return SignOnFixtures.commands(3, UnencryptedEnvelope.of(KeyFixtures.STORAGE, Bytes.EMPTY));
  }

  @ParameterizedTest
  @MethodSource("signOnCommands")
  void a_sign_on_command_round_trips(Command command) {
    assertThat(CATALOG.decodeCommand(command.encode()).orElseThrow()).isEqualTo(command);
  }

  /** A command has only one encoding. */
  @Test
  void a_jwt_role_with_empty_optional_fields_is_rejected() {
    Role role =
        new Role(
            LoginFixtures.WEB,
            TokenSettings.DEFAULT,
            new JwtBinding(SignOnFixtures.RULES),
            Annotations.NONE);
    Bytes padded = new LoginChange.PutRole(1, role).encode().concat(Bytes.wrap(new byte[6]));

    assertThatThrownBy(() -> CATALOG.decodeCommand(padded).orElseThrow())
        .hasMessageContaining("must be omitted");
  }

  /** Length fields are corrupted too, so a decoder must check them before it allocates. */
  @Property
  void a_corrupt_entry_is_rejected_or_round_trips(
      @ForAll @Size(max = 2) List<Command> commands,
      @ForAll @IntRange(min = 1, max = 255) int mask) {
    forEachCorruption(
        Proposal.encode(proposals(commands)),
        mask,
        bytes -> {
          long before = THREADS.getCurrentThreadAllocatedBytes();
          Decoded<List<Proposal>> decoded = CATALOG.decodeEntry(bytes);
          assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
              .isLessThan(MAX_ALLOCATED_BYTES);
          if (decoded instanceof Decoded.Value<List<Proposal>> value) {
            assertThat(Proposal.encode(value.value())).isEqualTo(bytes);
          }
        });
  }

  private static List<Proposal> proposals(List<Command> commands) {
    List<Guard> guards =
        List.of(
            new AccessGuard(
                List.of(
                    Premise.Row.of(Bytes.utf8("!policy|a"), Optional.of(Bytes.EMPTY)),
                    Premise.Row.of(Bytes.utf8("!policy|b"), Optional.empty()),
                    Premise.Mounted.of(KvMounts.DEFAULT)),
                Optional.of(new AccessGuard.Bearer(Bytes.ofHex("cd".repeat(32)), 7))),
            new AccessGuard(List.of(), Optional.empty()),
            Guard.NONE);
    return IntStream.range(0, commands.size())
        .mapToObj(
            i ->
                new Proposal(
                    new RequestId(i, -i, Long.MIN_VALUE),
                    commands.get(i),
                    guards.get(i % guards.size())))
        .toList();
  }

  /** Checks every truncation of the input, and every single-byte corruption with this mask. */
  private static void forEachCorruption(Bytes bytes, int mask, Consumer<Bytes> check) {
    for (int i = 0; i < bytes.length(); i++) {
      check.accept(bytes.prefix(i));
      byte[] changed = bytes.toArray();
      changed[i] ^= (byte) mask;
      check.accept(Bytes.wrap(changed));
    }
  }

  @Property
  void a_corrupt_row_is_rejected_or_round_trips(
      @ForAll @Size(20) List<Command> commands, @ForAll @IntRange(min = 1, max = 255) int mask) {
    TestState state = TestState.bootstrapped(CATALOG);
    commands.forEach(state::execute);
    for (Map.Entry<Bytes, Bytes> row : state.rows().entrySet()) {
      assertThat(RowCodecs.reencode(row.getKey(), row.getValue())).isEqualTo(row.getValue());
      forEachCorruption(
          row.getValue(),
          mask,
          bytes -> {
            try {
              assertThat(RowCodecs.reencode(row.getKey(), bytes)).isEqualTo(bytes);
            } catch (Fault fault) {
              assertThat(fault.sentinel().name()).matches(DECODING_ERROR);
            }
          });
    }
  }
}
