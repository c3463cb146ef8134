// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Shows an attack on a repeated nonce, how the writer registry prevents it, and what the library
/// around the registry survives. Every result comes from the run, which fails if a defense does.
public final class Demo {
  private final AtomicBoolean isExiting = new AtomicBoolean();
  private final Transcript transcript;

  private Demo(Transcript transcript) {
    this.transcript = transcript;
  }

  /// Runs the demo on temporary clusters.
  ///
  /// @param keepIn an empty directory for copies of the library's data directories
  public static void play(Shell shell, Optional<Path> keepIn, Consumer<Line> listener)
      throws IOException {
    new Demo(new Transcript(listener)).play(shell, keepIn);
  }

  private void play(Shell shell, Optional<Path> keepIn) throws IOException {
    try {
      try (RegistryTour registry = closeAtExit(new RegistryTour(transcript))) {
        transcript.heading("1. The attack: a writer keeps its AES-GCM epoch in a file");
        registry.attack();
        transcript.heading("2. The defense: the same writer takes its epochs from the registry");
        registry.defend();
      }
      try (DemoCluster cluster = closeAtExit(new DemoCluster())) {
        transcript.heading("3. The library: encrypted tables around the same registry");
        cluster.createAndStart();
        new ClusterTour(cluster, new Operator(shell, cluster), transcript).play();
        if (keepIn.isPresent()) {
          transcript.heading("4. The disks: what a thief sees, and what a rekey changes");
          new KeptDisks(cluster, transcript).copyTo(keepIn.get());
        }
      }
    } catch (IOException | RuntimeException e) {
      if (isExiting.get()) {
        return; // After Ctrl-C, a shutdown hook has closed the cluster. No defense has failed.
      }
      throw e;
    }
    transcript.heading("What to try next");
    transcript.show("Study the design", "docs/guides/tutorial.md");
    if (keepIn.isEmpty()) {
      transcript.show("Look at the disks", "pawl demo --keep DIRECTORY");
    }
    transcript.show("Swap a storage engine", "docs/guides/add-a-storage-engine.md");
    transcript.show("Property-test an application", "docs/guides/property-test-an-application.md");
    transcript.show("Browse the documentation", "docs/README.md");
  }

  /// Deletes a cluster's files even if the user interrupts the demo.
  private <T extends Closeable> T closeAtExit(T cluster) throws IOException {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(cluster)));
      return cluster;
    } catch (IllegalStateException alreadyExiting) {
      cluster.close();
      throw alreadyExiting;
    }
  }

  private void cleanUp(Closeable cluster) {
    isExiting.set(true);
    try {
      cluster.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
