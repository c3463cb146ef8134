// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.error.LoginError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** One provider for each test class, and a client that waits for it as long as it takes. */
@SuppressWarnings("NullAway.Init")
public abstract class ProviderFixture {
  public static final ProviderClient CLIENT = new ProviderClient(Runnable::run, Deadline.TIMEOUT);

  public static TestProvider provider;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    provider = new TestProvider(directory);
  }

  @BeforeEach
  void reset() {
    provider.reset();
  }

  @AfterAll
  static void stop() {
    provider.close();
  }

  public static void assertUnavailable(CompletableFuture<?> call, String problem) {
    assertThatThrownBy(call::join)
        .cause()
        .isInstanceOfSatisfying(
            Fault.class,
            fault -> assertThat(fault.sentinel()).isEqualTo(LoginError.PROVIDER_UNAVAILABLE))
        .hasMessageContaining(problem)
        .hasNoCause();
  }
}
