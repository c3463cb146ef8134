// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.KekSource;
import io.pawl.core.Keys;
import io.pawl.core.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Scanner;

/// One member as a process with mutual TLS, which takes commands on standard input.
final class Shell {
  void main(String[] args) {
    if (args.length != 9) {
      throw new IllegalArgumentException("Usage: NAME ENGINE RAFT HTTP PEER,... CERT KEY CA ID");
    }
    try (Node node =
        Node.builder()
            .name(args[0])
            .data(Path.of(args[0]))
            .kek(KekSource.file(Path.of("kek")))
            .database(args[8])
            .store(args[1])
            .listen(args[2], args[3])
            .peers(args[4].split(","))
            .tls(Path.of(args[5]), Path.of(args[6]), Path.of(args[7]))
            .start()) {
      node.awaitReady(Duration.ofMinutes(2));
      IO.println("ready");
      Scanner input = new Scanner(System.in);
      while (input.hasNext() && !input.hasNext("quit")) {
        try {
          IO.println(run(new Notebook(node.database()), input));
        } catch (RuntimeException e) {
          IO.println(e.getMessage());
        }
      }
    }
  }

  private static String run(Notebook notebook, Scanner input) {
    return switch (input.next()) {
      case "put" -> {
        notebook.write(input.next(), input.nextLine().strip());
        yield "stored";
      }
      case "get" -> notebook.read(input.next()).orElse("no such note");
      case "replace" -> replace(notebook.database().keys(), Purpose.valueOf(input.next()));
      case "remove" -> {
        notebook.database().removeMember(input.next());
        yield "removed";
      }
      default ->
          "Commands: put TITLE TEXT, get TITLE, replace STORAGE|RAFT, remove MEMBER_ID, quit";
    };
  }

  private static String replace(Keys keys, Purpose purpose) {
    long old = keys.active(purpose);
    keys.rotate(purpose);
    keys.retire(old);
    return "retired key " + old;
  }
}
