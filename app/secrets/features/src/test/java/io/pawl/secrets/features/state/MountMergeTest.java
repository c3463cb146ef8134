// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountMerge;
import io.pawl.secrets.server.state.mount.MountTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which live transit mounts a restore can keep beside those of the backup. */
class MountMergeTest {
  /** Its id is 1, because adding it is the backup's first command. */
  private static final Mount BACKED_UP = mount("team/keys/", 1);

  private final TestState backup = new TestState(CATALOG);

  MountMergeTest() {
    backup.execute(new MountChange.Add(BACKED_UP)).orThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "team/keys/,   1, true",
    "team/other/,  7, true",
    "team/other/,  1, false",
    "team/keys/,   7, false",
    "team/,        7, false",
    "team/keys/a/, 7, false"
  })
  void a_mount_is_kept_if_the_backup_has_it_too_or_uses_neither_its_path_nor_its_id(
      String path, long id, boolean isKept) {
    assertThat(keeps(mount(path, id))).isEqualTo(isKept);
  }

  @Test
  void a_mount_of_another_type_is_not_the_same_mount() {
    assertThat(keeps(new Mount(BACKED_UP.path(), 1, KvMounts.V2, Mount.Settings.UNSET))).isFalse();
  }

  @Test
  void the_default_mount_conflicts_unless_the_backup_has_removed_it() {
    Mount live = mount(KvMounts.DEFAULT.path(), 7);
    assertThat(keeps(live)).isFalse();

    backup.execute(new MountChange.Remove(KvMounts.DEFAULT.path())).orThrow();

    assertThat(keeps(live)).isTrue();
  }

  /** The restored cluster would sweep the data of that id. */
  @Test
  void a_mount_is_not_kept_if_the_backup_has_yet_to_sweep_its_id() {
    backup.execute(new MountChange.Remove(BACKED_UP.path())).orThrow();
    assertThat(MountTable.hasRemovedData(backup.view())).isTrue();
    assertThat(keeps(BACKED_UP)).isFalse();

    backup.execute(MountChange.Sweep.next(backup.view()).orElseThrow()).orThrow();

    assertThat(MountTable.hasRemovedData(backup.view())).isFalse();
    assertThat(keeps(BACKED_UP)).isTrue();
  }

  private boolean keeps(Mount live) {
    return MountMerge.compatible(
            new TestState(CATALOG).view(),
            List.of(live),
            prefix -> Maps.filterKeys(backup.rows(), key -> key.startsWith(prefix)))
        .contains(live);
  }

  private static Mount mount(String path, long id) {
    return new Mount(path, id, TransitSlice.TYPE, Mount.Settings.UNSET);
  }
}
