// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the validation of PKCS#11 settings, which does not need a token.
final class Pkcs11SettingsTest {
  private static final String PIN = "a-pin-that-is-not-printed";

  @TempDir Path directory;

  @Test
  void a_missing_library_is_unavailable() {
    assertUnavailable(directory.resolve("libnone.so"), "library not found");
  }

  @Test
  void a_file_that_is_not_a_library_is_unavailable() throws IOException {
    Path library = new TestFiles(directory).file("lib none.so", 100);

    assertUnavailable(library, library.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"relative.so", "/a\"b.so", "/a\\b.so", "/${HOME}/b.so", "/a\nslot=2"})
  void a_library_path_that_is_relative_or_could_inject_configuration_is_rejected(String library) {
    assertThatIllegalArgumentException().isThrownBy(() -> source(Path.of(library), 0, "kek"));
  }

  @Test
  void an_invalid_slot_or_label_is_rejected() {
    Path library = Path.of("/lib.so");

    assertThatIllegalArgumentException().isThrownBy(() -> source(library, -1, "kek"));
    assertThatIllegalArgumentException().isThrownBy(() -> source(library, 0, ""));
    assertThat(source(library, 7, "kek")).hasToString("kek in slot 7 of /lib.so");
  }

  @Test
  void a_pin_file_must_be_private_and_contain_a_short_non_empty_line() throws IOException {
    TestFiles files = new TestFiles(directory);

    assertThat(Pin.inFile(files.file("pin", "1234\n".getBytes(StandardCharsets.UTF_8))).read())
        .containsExactly('1', '2', '3', '4');
    assertThat(Pin.inFile(files.file("bare", "12 4".getBytes(StandardCharsets.UTF_8))).read())
        .containsExactly('1', '2', ' ', '4');
    assertPinRejected(files.file("none", 0), KekError.KEK_UNAVAILABLE);
    assertPinRejected(
        files.file("line", "\n".getBytes(StandardCharsets.UTF_8)), KekError.KEK_UNAVAILABLE);
    assertPinRejected(files.file("long", 1000), KekError.KEK_UNAVAILABLE);
    assertPinRejected(directory.resolve("missing"), KekError.KEK_UNAVAILABLE);
    assertPinRejected(
        TestFiles.withMode(files.file("open", 4), "rw-r--r--"), KekError.KEK_INSECURE);
    assertPinRejected(files.pipe("pipe"), KekError.KEK_INSECURE);
  }

  private static void assertPinRejected(Path file, Sentinel sentinel) {
    Fault fault = catchThrowableOfType(Fault.class, () -> Pin.inFile(file).read());

    assertThat(fault.sentinel()).isEqualTo(sentinel);
    assertThat(fault.detail()).contains(file.toString());
  }

  @Test
  void a_pin_is_never_printed() {
    assertThat(Pin.of(PIN).toString()).doesNotContain(PIN);
    assertThat(source(Path.of("/lib.so"), 0, "kek").toString()).doesNotContain(PIN);
  }

  private static KekLocation source(Path library, long slot, String label) {
    return new KekLocation.InToken(library, slot, label, Pin.of(PIN));
  }

  private static void assertUnavailable(Path library, String detail) {
    Fault fault = catchThrowableOfType(Fault.class, () -> source(library, 0, "kek").open());

    assertThat(fault.sentinel()).isEqualTo(KekError.KEK_UNAVAILABLE);
    assertThat(fault.detail()).contains(detail).hasLineCount(1).doesNotContain(PIN);
  }
}
