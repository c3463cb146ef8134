// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.bench.embedded.Ycsb.Workload;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;

/// One instance of the benchmark's application. Its argument names a [Store], and its [Settings]
/// are system properties. With `create` or `restore`, it only sets up Pawl's database and prints
/// the ID. With `floor`, it only measures the [Floor]. Otherwise, it takes these commands on
/// standard input:
///
/// ```
/// role                              prints "leader" or "follower"
/// load FIRST END                    inserts those of YCSB's records
/// start WORKLOAD RECORDS THREADS    starts to run one of YCSB's workloads
/// finish                            ends that run, and prints its Ycsb.Result
/// rekey                             replaces the data key
/// ```
///
/// An empty line ends each response. Any failure ends the process. On Pawl, it also takes the
/// commands of [Progress] and [Bulk].
public final class Application {
  private final Store store;
  private final Ycsb ycsb;
  private final Optional<Progress> progress;
  private final Optional<Bulk> bulk;
  private Optional<Ycsb.Run> run = Optional.empty();

  private Application(Store store, Settings settings) {
    this.store = store;
    this.ycsb = new Ycsb(store, settings.properties());
    Optional<PawlStore> pawl = store instanceof PawlStore it ? Optional.of(it) : Optional.empty();
    this.progress = pawl.map(it -> new Progress(it.database()));
    this.bulk = pawl.map(Bulk::new);
  }

  public static void main(String[] args) {
    PrintWriter out = new PrintWriter(System.out, /* autoFlush= */ true, UTF_8);
    System.setOut(System.err); // Ignite logs there.
    Settings settings = new Settings(System.getProperties());
    try {
      switch (args[0]) {
        case "create" -> out.println(PawlStore.create(settings));
        case "restore" -> out.println(PawlStore.restore(settings));
        case "floor" -> new Floor(settings).measure().forEach(out::println);
        default -> new Application(open(args[0], settings), settings).serve(out);
      }
      System.exit(0);
    } catch (Exception | Error e) {
      exit(e);
    }
  }

  /// Ends the process, even if the store hangs. The script shows the standard error.
  static void exit(Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  static Store open(String system, Settings settings) throws Exception {
    return switch (system) {
      case "pawl" -> new PawlStore(settings);
      case "ignite" -> new IgniteStore(settings);
      case "etcd" -> new EtcdStore(settings);
      case "h2" -> new H2Store(settings);
      case "sqlcipher" -> new SqlCipherStore(settings);
      default -> throw new IllegalArgumentException("Unknown system " + system);
    };
  }

  private void serve(PrintWriter out) throws Exception {
    Scanner in = new Scanner(System.in, UTF_8);
    while (in.hasNext()) {
      execute(in.next(), in).forEach(out::println);
      out.println();
    }
    store.close();
  }

  /// Returns the lines of the response.
  private List<?> execute(String command, Scanner in) throws Exception {
    switch (command) {
      case "role" -> {
        return List.of(store.isLeader() ? "leader" : "follower");
      }
      case "load" -> ycsb.load(in.nextLong(), in.nextLong());
      case "start" ->
          run = Optional.of(ycsb.start(Workload.valueOf(in.next()), in.nextLong(), in.nextInt()));
      case "finish" -> {
        Ycsb.Result it = run.orElseThrow().stop();
        return List.of(
            it.operations(), it.inserts(), it.micros(), it.p99Micros(), it.slowestMicros());
      }
      case "rekey" -> store.rekey();
      case "bulk" -> {
        return bulk.orElseThrow().run(in.next(), in);
      }
      default -> {
        return progress.orElseThrow().run(command, in);
      }
    }
    return List.of();
  }
}
