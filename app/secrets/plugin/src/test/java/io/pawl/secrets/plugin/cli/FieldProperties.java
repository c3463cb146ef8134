// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** A field keeps its exact bytes through every command, on both versions of KV. */
final class FieldProperties {
  private static Path home;
  private static TestNode node;

  @BeforeContainer
  static void startNode() throws IOException {
    home = Files.createTempDirectory("pawl-fields");
    node = new TestNode(home);
    node.start();
    pawl("mount", "add", "kv-v1", "--path", "old");
  }

  @AfterContainer
  static void stopNode() throws IOException {
    node.close();
    TestDirectories.delete(home);
  }

  @Provide
  Arbitrary<String> mounts() {
    return Arbitraries.of("secret/", "old/");
  }

  @Provide
  Arbitrary<byte[]> contents() {
    Arbitrary<String> syntax =
        Arbitraries.strings().withChars("'\"\\$`#=@- \t\r\nn\1\177\uFEFF").ofMaxLength(12);
    Arbitrary<String> text =
        Arbitraries.oneOf(
            syntax,
            Arbitraries.strings().ofMaxLength(12),
            Arbitraries.of("key\n", "🔑\r\n", "a\0", "null", "1.0"));
    return Arbitraries.frequencyOf(
        Tuple.of(5, text.map(it -> it.getBytes(UTF_8))),
        Tuple.of(1, Arbitraries.bytes().array(byte[].class).ofMaxSize(4)));
  }

  @Property(tries = 40)
  void a_field_survives_byte_for_byte_or_is_refused(
      @ForAll("mounts") String mount, @ForAll("contents") byte[] content) throws IOException {
    String path = mount + "exact";
    Path file = Files.write(home.resolve("content"), content);
    String text = Bytes.copyOf(content).decodeUtf8().orElse(null);
    if (text == null) {
      assertThat(run("", "put", path, "A=@" + file).err()).contains("not UTF-8");
      assertThat(run("", "patch", path, "A=@" + file).err()).contains("not UTF-8");
      return;
    }

    succeeded(run(text, "put", path, "A=@" + file, "B=-", "C=old", "--allow-empty"));
    succeeded(run(text, "patch", path, "C=@" + file, "D=-", "--allow-empty"));
    for (String field : List.of("A", "B", "C", "D")) {
      assertThat(pawl("get", path + "//" + field)).isEqualTo(text);
    }

    Output dotenv = run("", "get", path, "--dotenv");
    Output exec =
        Exec.run(
            "--addr",
            node.http().url(),
            Output.UNTIL_DEADLINE,
            "--env-fields",
            path,
            "printenv",
            "A");
    if (text.contains("\0")) {
      assertThat(dotenv.err()).contains("NUL");
      assertThat(exec.err()).contains("NUL");
    } else {
      assertThat(succeeded(exec)).isEqualTo(text + "\n");
      succeeded(run(succeeded(dotenv), "put", mount + "copy", "--dotenv"));
      assertThat(pawl("get", mount + "copy")).isEqualTo(pawl("get", path));
    }
  }

  @Example
  void patch_keeps_the_other_fields_and_their_types() {
    String others =
        "{\"n\":1.10,\"big\":12345678901234567890,\"o\":{\"x\":[null,true]},\"z\":null,";
    succeeded(run(others + "\"a\":1,\"b\":2}", "put", "secret/typed"));

    pawl("patch", "secret/typed", "--remove", "b", "a=x", "--if-version=1");

    assertThat(pawl("get", "secret/typed")).isEqualTo(others + "\"a\":\"x\"}");
  }

  @Example
  void a_mistaken_patch_changes_nothing() {
    pawl("put", "secret/kept", "a=1");

    assertThat(run("", "patch", "secret/kept").code()).isEqualTo(2);
    assertThat(run("", "patch", "secret/kept", "a=2", "--remove=a").code()).isEqualTo(2);
    assertThat(run("", "patch", "secret/kept", "a=2", "--remove=b").err())
        .startsWith("FIELD_UNKNOWN");
    assertThat(run("", "patch", "secret/kept", "a=2", "--if-version=0").err())
        .startsWith("VERSION_MISMATCH");
    assertThat(run("", "patch", "secret/typo", "a=2").err()).startsWith("VALUE_UNKNOWN");
    assertThat(pawl("history", "secret/kept")).hasLineCount(1);

    for (String other : List.of("text", "[1]", "{\"b\":1,\"b\":2}", "{\"b\":\"\\ud800\"}")) {
      succeeded(run(other, "put", "secret/other"));
      assertThat(run("", "patch", "secret/other", "a=2").err())
          .as(other)
          .contains("not a JSON object");
    }
  }

  @Property
  void concurrent_patches_take_effect_or_are_refused(@ForAll("mounts") String mount) {
    String path = mount + "contended";
    pawl("put", path, "a=1");

    List<CompletableFuture<Output>> patches =
        IntStream.range(0, 8)
            .mapToObj(
                i ->
                    CompletableFuture.supplyAsync(
                        () -> run("", "patch", path, "f" + i + "=1"),
                        task -> new Thread(task).start()))
            .toList();
    List<Output> outputs = patches.stream().map(CompletableFuture::join).toList();

    String stored = pawl("get", path);
    assertThat(stored).contains("a", "f");
    for (int i = 0; i < outputs.size(); i++) {
      assertThat(outputs.get(i).out() + outputs.get(i).err())
          .startsWith(stored.contains("f" + i) ? "stored" : "VERSION_MISMATCH");
    }
  }

  private static Output run(String input, String... command) {
    String[] connection = {"--addr", node.http().url(), Output.UNTIL_DEADLINE};
    return Output.withInput(input, ObjectArrays.concat(command, connection, String.class));
  }

  @CanIgnoreReturnValue
  private static String pawl(String... command) {
    return succeeded(run("", command));
  }

  @CanIgnoreReturnValue
  private static String succeeded(Output output) {
    assertThat(output.code()).as(output.err()).isZero();
    return output.out();
  }
}
