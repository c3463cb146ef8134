// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.client.Api;
import io.pawl.app.client.PawlClient;
import io.pawl.app.json.Json;
import io.pawl.app.kek.KekSource;
import io.pawl.app.vault.Vault;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stores values while members fail, copies and restores a program that seals values itself, and
 * checks that no text is on a disk, and that no nonce repeats. Uses the command line where a user
 * would. A step is shown only after its result was checked.
 */
public final class Demo {
  /** All texts begin like this. */
  private static final String SECRET = "open sesame";

  private static final String NAME = "app/db/password";
  private static final int VALUES = 100;
  private static final ImmutableMap<String, String> ENGINES =
      ImmutableMap.of("n1", "rocksdb", "n2", "mvstore", "n3", "rocksdb");

  private final Shell shell;
  private final Consumer<Step> listener;
  private final LocalCluster cluster;
  private final PawlClient pawl;
  private final List<String> outcome = new ArrayList<>();
  private int steps;

  private Demo(Shell shell, Consumer<Step> listener, LocalCluster cluster, PawlClient pawl) {
    this.shell = shell;
    this.listener = listener;
    this.cluster = cluster;
    this.pawl = pawl;
  }

  /** The command line. */
  @FunctionalInterface
  public interface Shell {
    /** Runs {@code pawl}, and returns what it prints. */
    String run(String input, List<String> arguments);
  }

  /**
   * A step that had the expected result.
   *
   * @param outcome the commands, and what they have printed
   */
  public record Step(int step, String title, List<String> outcome) {
    public Step {
      outcome = List.copyOf(outcome);
    }

    @Override
    public String toString() {
      return outcome.stream()
          .map(line -> "\n   " + line)
          .collect(Collectors.joining("", "%s. %s".formatted(step, title), ""));
    }
  }

  /** Plays all steps on a new cluster. */
  public static void play(Shell shell, Consumer<Step> listener) throws IOException {
    Consumer<Fault> halt =
        halted -> {
          throw halted;
        };
    try (LocalCluster cluster = new LocalCluster(ENGINES, 0, halt);
        PawlClient pawl = cluster.connect()) {
      cluster.start();
      new Demo(shell, listener, cluster, pawl).play();
    }
  }

  private void play() throws IOException {
    run("", "leader", "members");
    tell("A node founds a cluster, and two others join it.");

    run(SECRET, "stored: app/db/password, version 1", "put", NAME);
    run("", SECRET, "get", NAME);
    run(manyValues(), VALUES + " changes", "apply");
    readAll();
    tell("Values are stored, and read as they were.");

    run(SECRET + ", changed", "version 2", "put", NAME, "--if-version", "1");
    run(SECRET + ", too late", "VERSION_MISMATCH", "put", NAME, "--if-version", "1");
    tell("Of two changes that expect the same version, the second one is refused.");

    String leader = pawl.status().leader().orElseThrow();
    cluster.stop(leader);
    run(SECRET + ", again", "version 3", "put", NAME);
    readAll();
    tell("The leader stops, and the others go on.");

    outcome.add("The epochs of its sessions: " + sealWithClones());
    tell("A program that encrypts values itself is cloned and restored, and repeats no epoch.");

    run("", "rotated: ", "rotate", "--purpose", "storage");
    run("", "left: 0", "rewrite");
    readAll();
    tell("All values are encrypted again, under a new key.");

    cluster.start(leader);
    awaitSameLog();
    run("", "n3", "members");
    tell("The node that was stopped returns, and catches up.");

    cluster.stop();
    checkState(isOnDisk(NAME), "The search does not even find names.");
    checkState(!isOnDisk(SECRET), "The text of a value is on a disk.");
    tell("No file of the nodes has the text of a value.");

    String audit = run("", "KEY", "check-nonces", cluster.home().toString());
    checkState(audit.lines().count() == 3, "Expected a line for each of two keys: %s", audit);
    tell("No nonce was used twice.");
  }

  private void tell(String title) {
    steps++;
    listener.accept(new Step(steps, title, outcome));
    outcome.clear();
  }

  /** Runs a command, and checks that its output has the expected text. */
  @CanIgnoreReturnValue
  private String run(String input, String expected, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    String source =
        input.isEmpty() ? "" : input.startsWith("{") ? "cat changes.json | " : "cat password | ";
    outcome.add("$ %spawl %s".formatted(source, String.join(" ", arguments)));
    if (!arguments.contains("check-nonces")) {
      arguments.addAll(List.of("--addr", cluster.addresses()));
    }
    String output = shell.run(input, arguments);
    checkState(output.contains(expected), "%s, and not: %s", outcome, output);
    output.lines().forEach(outcome::add);
    return output;
  }

  private static String manyValues() {
    return Json.write(
        new Api.Transaction(
            IntStream.range(0, VALUES)
                .mapToObj(n -> Api.Change.put("app/" + n, SECRET + " " + n))
                .toList()));
  }

  private void readAll() {
    for (int n = 0; n < VALUES; n++) {
      String text = pawl.get("app/" + n).orElseThrow().text();
      checkState(text.equals(SECRET + " " + n), "app/%s has another text.", n);
    }
  }

  /** Returns the epochs: of the first run, of two clones at the same time, and after a restore. */
  private List<Integer> sealWithClones() throws IOException {
    Path program = Files.createDirectory(cluster.home().resolve("alpha"));
    Path clone = Files.createDirectory(cluster.home().resolve("clone"));
    List<Integer> epochs = new ArrayList<>();
    epochs.add(seal(program));
    Path backup = Files.copy(program.resolve("keys"), clone.resolve("keys"));
    CompletableFuture<Integer> other = CompletableFuture.supplyAsync(() -> seal(clone));
    epochs.add(seal(program));
    epochs.add(other.join());
    Files.copy(backup, program.resolve("keys"), StandardCopyOption.REPLACE_EXISTING);
    epochs.add(seal(program));
    checkState(Set.copyOf(epochs).size() == epochs.size(), "An epoch repeats: %s.", epochs);
    return epochs.stream().sorted().toList();
  }

  /**
   * Starts the program, which seals some values in its folder. Returns the epoch of its session.
   */
  private int seal(Path folder) {
    try (Kek kek = new KekSource.InFile(cluster.kek()).open();
        Vault vault = Vault.open(pawl, "alpha", kek, folder.resolve("keys"))) {
      int epoch = 0;
      for (int n = 0; n < VALUES; n++) {
        byte[] envelope = vault.seal((SECRET + " " + n).getBytes(UTF_8), new byte[0]);
        epoch = Envelope.decode(Bytes.copyOf(envelope)).orElseThrow().nonce().epoch().value();
        Files.write(folder.resolve("sealed-%s-%s".formatted(epoch, n)), envelope);
      }
      return epoch;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitSameLog() {
    while (pawl.members().stream().map(Api.Member::applied).distinct().count() > 1) {
      LockSupport.parkNanos(10_000_000);
    }
  }

  /** Whether a text in ASCII is in any file, at any place. */
  private boolean isOnDisk(String text) throws IOException {
    try (Stream<Path> files = Files.walk(cluster.home())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(text)) {
          return true;
        }
      }
      return false;
    }
  }
}
