// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.pawl.app.bench.embedded.Load.Call;
import io.pawl.app.bench.embedded.Load.Operation;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Scanner;

/**
 * One instance of the application. Its argument is {@code pawl} or {@code etcd}, and its settings
 * are system properties. With {@code create} or {@code restore}, it only sets up Pawl's database
 * and prints the ID. With {@code floor}, it only measures the {@link Floor}. Otherwise, it takes
 * these commands on standard input:
 *
 * <pre>
 * role
 * fill CALLERS FIRST END
 * run CALLERS read|read_stale|write|increment ROWS SECONDS
 * </pre>
 *
 * <p>The response is {@code leader} or {@code follower}, or a line for each call with its caller,
 * its start and its latency in microseconds. An empty line follows. Any failure ends the process.
 * On Pawl, it also takes the commands of {@link Progress} and {@link Bulk}.
 */
public final class Application {
  private final Counters counters;
  private final Optional<Progress> progress;
  private final Optional<Bulk> bulk;
  private final Scanner in = new Scanner(System.in, UTF_8);
  private final PrintWriter out = new PrintWriter(System.out, /* autoFlush= */ false, UTF_8);

  private Application(Counters counters) {
    this.counters = counters;
    Optional<PawlCounters> pawl =
        counters instanceof PawlCounters it ? Optional.of(it) : Optional.empty();
    this.progress = pawl.map(it -> new Progress(it.database()));
    this.bulk = pawl.map(Bulk::new);
  }

  @SuppressWarnings("CatchAndPrintStackTrace") // The script shows the standard error.
  public static void main(String[] args) {
    try {
      switch (args[0]) {
        case "create" -> System.out.println(PawlCounters.create(System.getProperties()));
        case "restore" -> System.out.println(PawlCounters.restore(System.getProperties()));
        case "floor" -> new Floor(System.getProperties()).measure().forEach(System.out::println);
        default -> new Application(open(args[0])).serve();
      }
      System.exit(0);
    } catch (IOException | GeneralSecurityException | InterruptedException | RuntimeException e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  private static Counters open(String system) throws IOException, GeneralSecurityException {
    return switch (system) {
      case "pawl" -> new PawlCounters(System.getProperties());
      case "etcd" -> new EtcdCounters(System.getProperties());
      default -> throw new IllegalArgumentException("Pass pawl or etcd, not " + system);
    };
  }

  private void serve() throws InterruptedException {
    while (in.hasNext()) {
      String command = in.next();
      switch (command) {
        case "role" -> out.println(counters.isLeader() ? "leader" : "follower");
        case "fill" -> new Load(counters, in.nextInt()).fill(in.nextInt(), in.nextInt());
        case "run" -> print(run(new Load(counters, in.nextInt())));
        case "bulk" -> bulk.orElseThrow().run(in.next(), in).forEach(out::println);
        default -> progress.orElseThrow().run(command, in).forEach(out::println);
      }
      out.println();
      out.flush();
    }
    counters.close();
  }

  private List<Call> run(Load load) {
    Operation operation = Operation.valueOf(in.next().toUpperCase(Locale.ROOT));
    return load.run(operation, in.nextInt(), Duration.ofSeconds(in.nextInt()));
  }

  private void print(List<Call> calls) {
    for (Call call : calls) {
      long start = NANOSECONDS.toMicros(call.startNanos());
      long latency = NANOSECONDS.toMicros(call.latencyNanos());
      out.println(call.caller() + " " + start + " " + latency);
    }
  }
}
