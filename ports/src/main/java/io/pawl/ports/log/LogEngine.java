// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import com.google.common.net.HostAndPort;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The implementation of the replicated log, as a node uses it. */
public interface LogEngine {

  /**
   * The configuration of one member's log.
   *
   * @param bootstrap whether the member starts the cluster, as opposed to joining it
   * @param notReadyReason why the member must not be elected at the moment
   * @param tls trusts only members; null disables TLS
   * @param admission may refuse a proposal on the leader, before it is appended
   * @param clock decides when the certificate of an established connection has expired
   */
  record Settings(
      Member self,
      HostAndPort bind,
      boolean bootstrap,
      LogFiles files,
      long snapshotEvery,
      Supplier<Optional<String>> notReadyReason,
      @Nullable SSLContext tls,
      Function<Proposal, Optional<Result>> admission,
      InstantSource clock) {}

  /**
   * Checks that this engine can run, before the node creates any file.
   *
   * @throws Fault {@code LOG_UNSUPPORTED}
   */
  void check();

  LogFiles files(Path directory, ClusterId cluster);

  /** Finds the log in a directory, of whichever cluster. */
  Optional<? extends LogFiles> findIn(Path directory) throws IOException;

  /**
   * Starts a member's log.
   *
   * @param halt called at most once, if the log cannot continue
   */
  RunningLog start(Settings settings, Applier applier, LogCipher cipher, Consumer<Fault> halt);
}
