// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.transcript;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.hash.Hashing;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.markdown.Page;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Runs a golden history: a recorded [Transcript] that starts from an empty state, and holds the
/// exact bytes of each log entry, of each result, and a hash of the state after each step.
///
/// ```
/// > apply HEX       applies a log entry
/// > restore HEX     restores the state as a new cluster, with the keys of this bootstrap
/// > noops COUNT     applies an entry of that many no-ops
/// > skip REVISION   sets the revision, without an entry
/// ```
///
/// The response to `apply` has one line for each proposal. Every response ends with the state
/// digest, which covers each write so far, and a hash of the current rows. Error messages are left
/// out, because they are not replicated, and may change.
public final class GoldenHistory {
  public static final Path DIRECTORY = Page.ROOT.resolve("domain/src/test/golden");

  /// A log entry of a history, with the rows before and after it.
  public record Step(
      Map<Bytes, Bytes> before,
      List<Proposal> entry,
      List<Result> results,
      Map<Bytes, Bytes> after) {

    /// The commands that were not refused.
    public List<Command> accepted() {
      return IntStream.range(0, entry.size())
          .filter(index -> results.get(index) instanceof Result.Done)
          .mapToObj(index -> entry.get(index).command())
          .toList();
    }
  }

  private final InMemoryMachine machine = new InMemoryMachine();
  private final List<Step> steps = new ArrayList<>();

  public static List<Transcript> transcripts() {
    return Transcript.allIn(DIRECTORY);
  }

  /// Runs every history without checking its responses, and returns the steps in order.
  public static List<Step> allSteps() {
    List<Step> all = new ArrayList<>();
    for (Transcript transcript : transcripts()) {
      GoldenHistory history = new GoldenHistory();
      transcript.commands().forEach(history::run);
      all.addAll(history.steps);
    }
    return all;
  }

  State state() {
    return machine.view();
  }

  /// The results of the last `apply`.
  List<Result> lastResults() {
    return steps.getLast().results();
  }

  /// Runs a command of a transcript, and returns its response.
  List<String> run(String command) {
    List<String> words = Splitter.on(' ').splitToList(command);
    String argument = words.get(1);
    List<String> response = new ArrayList<>();
    switch (words.get(0)) {
      case "apply" -> response.addAll(apply(Bytes.ofHex(argument)));
      case "restore" -> restore(Bytes.ofHex(argument));
      case "noops" -> applyNoops(Integer.parseInt(argument));
      case "skip" -> machine.skipTo(Long.parseLong(argument));
      default -> throw new IllegalArgumentException("Unknown command: " + command);
    }
    response.add("digest %016x, rows %s".formatted(state().digest(), hashOfRows()));
    return response;
  }

  private List<String> apply(Bytes encoded) {
    List<Proposal> entry = Commands.decodeEntry(encoded).orElseThrow();
    checkState(Proposal.encode(entry).equals(encoded), "The encoding of %s has changed.", entry);
    Map<Bytes, Bytes> before = machine.rows();
    List<Result> results = machine.apply(entry);
    steps.add(new Step(before, entry, results, machine.rows()));
    return Streams.zip(entry.stream(), results.stream(), this::describe).toList();
  }

  private String describe(Proposal proposal, Result result) {
    if (result instanceof Result.Refused refused) {
      Bytes key = proposal.id().writeTo(new ByteWriter().bytes(Bytes.utf8("!result|"))).toBytes();
      String stored = machine.get(key).map(row -> "stored " + row.toHex()).orElse("not stored");
      return "refused %s, %s".formatted(refused.sentinel().name(), stored);
    }
    return "done " + result.orThrow().encode().toHex();
  }

  private void restore(Bytes bootstrap) {
    Command keys = Commands.decode(bootstrap).orElseThrow();
    machine.restore((KeyChange.Bootstrap) keys);
  }

  private void applyNoops(int count) {
    long revision = state().revision();
    List<Proposal> entry =
        IntStream.range(0, count)
            .mapToObj(index -> new Proposal(new RequestId(revision, 1, index), new Noop()))
            .toList();
    machine.apply(entry).forEach(Result::orThrow);
  }

  private String hashOfRows() {
    ByteWriter rows = new ByteWriter();
    machine.rows().forEach((key, row) -> rows.blob(key).blob(row));
    return Bytes.wrap(Hashing.sha256().hashBytes(rows.toBytes().toArray()).asBytes())
        .prefix(16)
        .toHex();
  }
}
