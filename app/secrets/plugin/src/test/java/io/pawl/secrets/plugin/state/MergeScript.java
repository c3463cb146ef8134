// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryRestore;
import java.util.List;

/** A restore that merges transit keys. Names say what happens after the backup. */
final class MergeScript extends Script {
  private final InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT, new GoldenApplication()));
  private final Client operator = api.operator;

  MergeScript(SystemUnderTest system) {
    super(system);
  }

  @Override
  void play() {
    post(operator, "sys/auth/token/tune", "max_lease_ttl", "90d");
    mount("kept", "deleted", "replaced", "rotated");
    mount("remounted", "deleted");
    Bytes backup = InMemoryRestore.backUp(api);

    post(operator, "kept/keys/rotated/rotate");
    for (String key : List.of("kept/keys/deleted", "kept/keys/replaced")) {
      post(operator, key + "/config", "deletion_allowed", true);
      operator.send("DELETE", key, "").expect(204);
    }
    createKeys("kept", "added", "replaced");
    operator.send("DELETE", "sys/mounts/remounted", "").expect(204);
    mount("remounted", "replaced");
    mount("added", "added");
    api.runJobs();
    // Both clearing and loading then have to end a step early.
    api.commit(
        TransitTable.allVersions(api.states().get(0))
            .filter(version -> version.name().value().equals("replaced"))
            .<Command>map(version -> new GoldenApplication.ListWriters(version.id()))
            .toList());

    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    restore.upload(backup.length()).expect(200);
    restore.commitDestroyingKeys().expect(200);
    api.runJobs();
    assertThat(restore.outcome()).isEqualTo("finished");
    for (String key : List.of("added", "deleted", "replaced", "rotated")) {
      post(operator, "kept/encrypt/" + key, "plaintext", "aGk=");
    }
    copy(api);
  }

  private void mount(String path, String... keys) {
    post(operator, "sys/mounts/" + path, "type", "transit");
    createKeys(path, keys);
  }

  /** Each key gets two versions, and the first has a writer. */
  private void createKeys(String mount, String... keys) {
    for (String key : keys) {
      post(operator, mount + "/encrypt/" + key, "plaintext", "aGk=");
      post(operator, mount + "/keys/" + key + "/rotate");
    }
  }
}
