// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.contract.StoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MvEngineTest extends StoreContract {

  @Override
  protected Engine engine() {
    return new MvEngine();
  }

  @Override
  protected boolean survivesCrashes() {
    return false;
  }

  @Test
  void a_store_is_not_created_through_a_symlink(@TempDir Path home) throws IOException {
    Path target = home.resolve("elsewhere");
    Files.createSymbolicLink(home.resolve("rows.mv"), target);

    assertThatThrownBy(() -> engine().open(home)).isInstanceOf(Fault.class);

    assertThat(target).doesNotExist();
  }
}
