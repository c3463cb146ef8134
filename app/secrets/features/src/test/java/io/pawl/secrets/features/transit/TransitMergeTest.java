// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static io.pawl.secrets.server.http.InMemoryRestore.backUp;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which live transit keys a restore keeps, and which it destroys only on request. */
final class TransitMergeTest {
  private static final String PLAINTEXT = "aGk=";

  private InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT));
  private String mount = "transit";

  @Test
  void undoing_a_restore_keeps_the_ciphertexts_in_between_and_rotates_nothing() {
    String before = mountAndEncrypt();
    Bytes undo = restore(backUp(api));
    String between = encrypt();

    restore(undo);

    assertThat(List.of(before, between, encrypt()))
        .allSatisfy(this::assertDecrypts)
        .allMatch(ciphertext -> ciphertext.startsWith("vault:v1:"));
  }

  @Test
  void a_key_that_is_created_and_rotated_after_the_upload_is_kept() {
    InMemoryRestore restore = stage(backUp(api));
    List<String> issued = List.of(mountAndEncrypt(), rotateAndEncrypt());

    restore.freeze().expect(200);
    api.operator.post("transit/keys/k/rotate").expect(503);
    finish(restore.commit());

    issued.forEach(this::assertDecrypts);
  }

  @Test
  void a_key_whose_name_was_reused_loses_only_the_conflicting_versions_and_only_on_request() {
    List<String> old = List.of(mountAndEncrypt(), rotateAndEncrypt());
    InMemoryRestore restore = stage(backUp(api));
    deleteKey();
    List<String> conflicting = List.of(encrypt(), rotateAndEncrypt());
    String third = rotateAndEncrypt();
    Bytes undo = backUp(api);

    restore.freeze().expect(409, "destroy transit/keys/k (versions 1 to 2).");
    finish(restore.commitDestroyingKeys());

    old.forEach(this::assertDecrypts);
    assertDecrypts(third);
    conflicting.forEach(ciphertext -> decrypt(ciphertext).expect(400));
    finish(stage(undo).commitDestroyingKeys());
    conflicting.forEach(this::assertDecrypts);
  }

  @Test
  void a_conflict_that_arises_just_before_the_freeze_stops_the_commit() {
    mountAndEncrypt();
    InMemoryRestore restore = stage(backUp(api));
    deleteKey();
    api.beforeNextProposal(this::encrypt);

    restore.freeze().expect(200);

    restore.commit().expect(409, "transit/keys/k (version 1)");
  }

  @Test
  void a_commit_cannot_rely_on_a_freeze_that_overtakes_it() {
    InMemoryRestore restore = stage(backUp(api));
    api.beforeNextProposal(
        () -> {
          mountAndEncrypt();
          restore.freeze().expect(200);
        });

    restore.commit().expect(400, "not ready for this step");
  }

  @ParameterizedTest
  @CsvSource({"a, transit, a", "a, kv, a", "a/b, kv, a", "a, kv, a/b", "secret, default, secret/a"})
  void a_mount_in_the_place_of_another_is_destroyed_only_on_request(
      String backedUp, String type, String live) {
    if (!type.equals("default")) {
      api.operator.post("sys/mounts/" + backedUp, "type", type).expect(204);
    }
    Bytes backup = backUp(api);
    List<Mount> mounts = MountTable.all(state());
    unmount(backedUp);
    mount = live;
    mountAndEncrypt();
    InMemoryRestore restore = stage(backup);

    restore.freeze().expect(409, live + "/keys/k (version 1)");
    finish(restore.commitDestroyingKeys());

    assertThat(MountTable.all(state())).isEqualTo(mounts);
    assertThat(TransitTable.allVersions(state()).toList()).isEmpty();
  }

  @Test
  void a_mount_in_the_place_of_the_removed_default_mount_is_kept() {
    unmount("secret");
    Bytes backup = backUp(api);
    mount = "secret";
    String ciphertext = mountAndEncrypt();

    restore(backup);

    assertDecrypts(ciphertext);
  }

  /** Both clusters give their first mount the same id. */
  @ParameterizedTest
  @CsvSource({"transit, false", "elsewhere, false", "elsewhere, true"})
  void a_backup_of_another_cluster_conflicts_if_it_uses_the_id_of_a_mount(
      String live, boolean awaitsSweep) {
    String foreign = mountAndEncrypt();
    if (awaitsSweep) {
      unmount(mount);
    }
    Bytes backup = backUp(api);
    api = new InMemoryApi(List.of(KV, TRANSIT));
    mount = live;
    mountAndEncrypt();
    InMemoryRestore restore = stage(backup);

    restore.freeze().expect(409, live + "/keys/k (version 1)");
    finish(restore.commitDestroyingKeys());

    mount = "transit";
    decrypt(foreign).expect(awaitsSweep ? 404 : 200);
  }

  @Test
  void a_version_that_was_enabled_after_the_backup_still_decrypts() {
    String first = mountAndEncrypt();
    String second = rotateAndEncrypt();
    configure("min_decryption_version", 2);
    Bytes backup = backUp(api);
    restore(backup);
    decrypt(first).expect(400, "too old");
    configure("min_decryption_version", 1);

    restore(backup);

    List.of(first, second).forEach(this::assertDecrypts);
  }

  @Test
  void a_key_still_decrypts_if_the_backup_has_a_trimmed_one_of_the_same_name() {
    mountAndEncrypt();
    String old = rotateAndEncrypt();
    configure("min_decryption_version", 2, "min_encryption_version", 2);
    api.operator.post("transit/keys/k/trim", "min_available_version", 2).expect(200);
    Bytes backup = backUp(api);
    deleteKey();
    String live = encrypt();

    restore(backup);

    List.of(old, live, encrypt()).forEach(this::assertDecrypts);
  }

  @Test
  void trimmed_versions_return_if_the_backup_has_them_and_outlast_an_undo() {
    String first = mountAndEncrypt();
    Bytes backup = backUp(api);
    String second = rotateAndEncrypt();
    String third = rotateAndEncrypt();
    configure("min_decryption_version", 3, "min_encryption_version", 3);
    api.operator.post("transit/keys/k/trim", "min_available_version", 3).expect(200);

    Bytes undo = restore(backup);

    List.of(first, third).forEach(this::assertDecrypts);
    decrypt(second).expect(400, "Version 2 was destroyed");
    restore(undo);
    assertDecrypts(first);
    deleteKey();
    assertThat(TransitTable.allVersions(state()).toList()).isEmpty();
  }

  @Test
  void the_storage_key_of_a_kept_version_cannot_be_retired_at_any_step() {
    Bytes backup = backUp(api);
    String ciphertext = mountAndEncrypt();
    DekId old = KeyTable.activeStorageKey(state()).orElseThrow();
    api.operator.post("keys", "purpose", "storage").expect(200);
    stage(backup).commitDestroyingKeys().expect(200);

    api.startJobs();
    State state = api.states().get(0);
    while (RestoreTable.current(state).isPresent()) {
      assertThat(KeyTable.ciphertextsUnder(state, old)).isOne();
      api.advance(Duration.ofMillis(1));
    }

    api.runJobs();
    assertThat(KeyTable.ciphertextsUnder(state, old)).isZero();
    assertDecrypts(ciphertext);
  }

  @Test
  void keys_that_span_many_batches_and_pages_are_all_compared_and_kept() {
    mountAndEncrypt();
    createKeys("backed-up", 500);
    InMemoryRestore restore = stage(backUp(api));
    createKeys("later", 102);

    restore.freeze().expect(200);
    finish(restore.commit());

    DekId storageKey = KeyTable.activeStorageKey(state()).orElseThrow();
    assertThat(new TransitSlice().envelopesUnder(state(), storageKey)).isEqualTo(603);
  }

  @Test
  void a_refusal_names_a_hundred_keys_and_counts_the_other_versions() {
    api.operator.post("sys/mounts/transit", "type", "transit").expect(204);
    InMemoryRestore restore = stage(backUp(api));
    unmount("transit");
    api.operator.post("sys/mounts/transit", "type", "transit").expect(204);
    createKeys("later", 102);

    restore.freeze().expect(409, "destroy transit/keys/later", "and 2 versions of other keys");
  }

  private void createKeys(String prefix, int count) {
    for (int i = 0; i < count; i++) {
      api.operator.post("transit/keys/" + Strings.padEnd(prefix + i, 128, 'x')).expect(200);
    }
  }

  @CanIgnoreReturnValue
  private String mountAndEncrypt() {
    api.operator.post("sys/mounts/" + mount, "type", "transit").expect(204);
    return encrypt();
  }

  private String rotateAndEncrypt() {
    api.operator.post(mount + "/keys/k/rotate").expect(200);
    return encrypt();
  }

  @CanIgnoreReturnValue
  private String encrypt() {
    Reply reply = api.operator.post(mount + "/encrypt/k", "plaintext", PLAINTEXT);
    return reply.expect(200).text("data.ciphertext");
  }

  private Reply decrypt(String ciphertext) {
    return api.operator.post(mount + "/decrypt/k", "ciphertext", ciphertext);
  }

  private void assertDecrypts(String ciphertext) {
    decrypt(ciphertext).expect(200, PLAINTEXT);
  }

  private void configure(Object... settings) {
    api.operator.post(mount + "/keys/k/config", settings).expect(200);
  }

  private void deleteKey() {
    configure("deletion_allowed", true);
    api.operator.send("DELETE", mount + "/keys/k", "").expect(204);
  }

  private void unmount(String path) {
    api.operator.send("DELETE", "sys/mounts/" + path, "").expect(204);
  }

  /** Returns the backup that undoes the restore. */
  @CanIgnoreReturnValue
  private Bytes restore(Bytes backup) {
    Bytes undo = backUp(api);
    InMemoryRestore.run(api, backup, /* keepTokens= */ false);
    TransitInvariants.verify(api);
    return undo;
  }

  /** Uploads parts that are so small that some batches are empty. */
  private InMemoryRestore stage(Bytes backup) {
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    while (!restore.isUploaded()) {
      restore.upload(20_000).expect(200);
    }
    return restore;
  }

  private void finish(Reply commit) {
    commit.expect(200);
    api.runJobs();
    TransitInvariants.verify(api);
  }

  private State state() {
    api.advance(Duration.ofSeconds(1));
    return api.states().get(0);
  }
}
