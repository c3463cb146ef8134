// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.core.internal.kek.SoftToken.Protection;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.KekContract;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the KEK contract against a token of SoftHSM2, which is Debian's package softhsm2.
@Tag("external")
final class Pkcs11KekTest implements KekContract {
  private static final SoftToken TOKEN = createTokenWithKeys();
  private static final KeyBinding BINDING =
      new KeyBinding(new ClusterId(1, 2), new DekId(3), Purpose.RAFT);

  private static SoftToken createTokenWithKeys() {
    try {
      SoftToken token = SoftToken.create();
      token.put("kek", bytes(32, 1), Protection.NON_EXTRACTABLE);
      token.put("another", bytes(32, 2), Protection.NON_EXTRACTABLE);
      token.put("short", bytes(16, 3), Protection.NON_EXTRACTABLE);
      token.put("middle", bytes(24, 3), Protection.NON_EXTRACTABLE);
      token.put("wrappable", bytes(32, 4), Protection.EXTRACTABLE);
      token.put("readable", bytes(32, 5), Protection.NOT_SENSITIVE);
      return token;
    } catch (IOException | GeneralSecurityException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private static Bytes bytes(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return Bytes.copyOf(bytes);
  }

  @Override
  public Kek open() {
    return TOKEN.source("kek").open();
  }

  @Override
  public Kek openAnother() {
    return TOKEN.source("another").open();
  }

  @Test
  void reports_its_kind_as_pkcs11() {
    try (Kek kek = open()) {
      assertThat(kek.kind()).isEqualTo("pkcs11");
    }
  }

  @Test
  void a_file_with_the_same_key_material_is_interchangeable(@TempDir Path directory)
      throws IOException {
    Path file = new TestFiles(directory).file("kek", bytes(32, 1).toArray());
    try (Kek inToken = open();
        Kek inFile = new KekLocation.InFile(file).open();
        SecretBytes dek = SecretBytes.copyOf(bytes(32, 7).toArray(), SecretAccess.granted())) {
      assertUnwraps(inFile, inToken.wrap(BINDING, dek), dek);
      assertUnwraps(inToken, inFile.wrap(BINDING, dek), dek);
      assertThat(inToken.id()).isEqualTo(inFile.id());
    }
  }

  private static void assertUnwraps(Kek kek, WrappedDek wrapped, SecretBytes dek) {
    try (SecretBytes unwrapped = kek.unwrap(BINDING, wrapped).orElseThrow()) {
      assertThat(unwrapped.isSameAs(dek)).isTrue();
    }
  }

  @Test
  void an_extractable_key_is_insecure() {
    assertRejected(KekError.KEK_INSECURE, () -> TOKEN.source("wrappable").open());
    assertRejected(KekError.KEK_INSECURE, () -> TOKEN.source("readable").open());
  }

  @Test
  void a_key_of_the_wrong_size_is_malformed() {
    assertRejected(KekError.KEK_MALFORMED, () -> TOKEN.source("short").open());
    assertRejected(KekError.KEK_MALFORMED, () -> TOKEN.source("middle").open());
  }

  @Test
  void a_missing_key_is_unavailable() {
    assertRejected(KekError.KEK_UNAVAILABLE, () -> TOKEN.source("missing").open());
  }

  @Test
  void a_slot_without_a_token_is_unavailable() {
    for (long slot : new long[] {1, TOKEN.slot() + 1}) {
      KekLocation source =
          new KekLocation.InToken(SoftToken.LIBRARY, slot, "kek", Pin.of(SoftToken.PIN));

      assertRejected(KekError.KEK_UNAVAILABLE, source::open);
    }
  }

  @Test
  void a_wrong_pin_fails_without_being_printed() throws Exception {
    String wrong = "7-wrong-PIN-7";
    TOKEN.logOut();

    assertRejected(KekError.KEK_UNAVAILABLE, () -> TOKEN.source("kek", Pin.of(wrong)).open());
  }

  @Test
  void the_pin_can_be_read_from_a_file(@TempDir Path directory) throws Exception {
    byte[] line = (SoftToken.PIN + "\n").getBytes(StandardCharsets.UTF_8);
    Path file = new TestFiles(directory).file("pin", line);
    TOKEN.logOut();

    TOKEN.source("kek", Pin.inFile(file)).open().close();
  }

  /// Reporting a mismatch would mislead the operator into thinking that the KEK is wrong.
  @Test
  void a_lost_session_is_reported_as_unavailable_rather_than_as_a_mismatch() throws Exception {
    try (Kek kek = open();
        SecretBytes dek = SecretBytes.copyOf(new byte[32], SecretAccess.granted())) {
      WrappedDek wrapped = kek.wrap(BINDING, dek);
      String id = kek.id();
      TOKEN.logOut();

      assertThat(kek.id()).as("a member's status needs it").isEqualTo(id);
      for (ThrowingCallable call :
          List.<ThrowingCallable>of(
              () -> kek.wrap(BINDING, dek), () -> kek.unwrap(BINDING, wrapped))) {
        Fault fault = catchThrowableOfType(Fault.class, call);

        assertThat(fault.sentinel()).isEqualTo(KekError.KEK_UNAVAILABLE);
      }
    }
  }

  private static void assertRejected(Sentinel sentinel, ThrowingCallable open) {
    Fault fault = catchThrowableOfType(Fault.class, open);

    assertThat(fault.sentinel()).as(fault.detail()).isEqualTo(sentinel);
    assertThat(fault.detail()).hasLineCount(1).contains(SoftToken.LIBRARY.toString());
    for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
      assertThat(cause.toString()).doesNotContain("PIN-");
    }
  }
}
