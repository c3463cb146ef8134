// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitRefusal;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.features.transit.state.TransitVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Specifies transit keys and their versions. The limit on a mount's size is left out, because no
 * run comes near it, but the counter behind that limit is verified.
 */
final class TransitModel {
  private static final String KEY_ROWS = "!transit-key|";
  private static final String VERSION_ROWS = "!transit-version|";

  private final KeysModel registry;
  private final Map<TransitName, TransitKey> keys =
      new TreeMap<>(Comparator.comparing(TransitName::toBytes));

  /** The versions of all keys, oldest first. */
  private final List<TransitVersion> versions = new ArrayList<>();

  TransitModel(KeysModel registry) {
    this.registry = registry;
  }

  /** The stored versions of a key, oldest first. */
  List<TransitVersion> versions(TransitName name) {
    return versions.stream().filter(version -> version.name().equals(name)).toList();
  }

  Optional<TransitVersion> latest(TransitName name) {
    return versions(name).stream().reduce((older, newer) -> newer);
  }

  /** Returns the number of the version that the change adds, or 0. */
  long change(TransitChange change, long revision) throws Rejection {
    long added = 0;
    if (change instanceof TransitChange.Create create) {
      added = create(create, revision);
    } else if (change instanceof TransitChange.Rotate rotate) {
      added = rotate(rotate, revision);
    } else if (change instanceof TransitChange.Configure configure) {
      configure(existing(change.name()), configure.update());
    } else if (change instanceof TransitChange.Delete) {
      require(existing(change.name()).deletionAllowed(), TransitRefusal.TRANSIT_DELETION_FORBIDDEN);
      remove(change.name());
    } else if (change instanceof TransitChange.Reencrypt reencrypt) {
      reencrypt(reencrypt);
    } else {
      throw new AssertionError("Add a rule to the model for " + change.getClass());
    }
    Coverage.record(change.getClass());
    return added;
  }

  private TransitKey existing(TransitName name) throws Rejection {
    require(keys.containsKey(name), TransitRefusal.TRANSIT_KEY_UNKNOWN);
    return requireNonNull(keys.get(name));
  }

  private long create(TransitChange.Create create, long revision) throws Rejection {
    if (keys.containsKey(create.name())) {
      return 0;
    }
    TransitKey key = new TransitKey(create.name(), 1, 0, 1, 0, false, create.autoRotatePeriod());
    return add(key, create.material(), revision);
  }

  private long rotate(TransitChange.Rotate rotate, long revision) throws Rejection {
    TransitKey old = existing(rotate.name());
    if (rotate.replacing().isPresent()
        && !rotate.replacing().equals(latest(old.name()).map(TransitVersion::id))) {
      Coverage.record(Scenario.TRANSIT_ROTATION_OVERTAKEN);
      return 0;
    }
    TransitKey key =
        new TransitKey(
            old.name(),
            old.latestVersion() + 1,
            old.minAvailableVersion(),
            old.minDecryptionVersion(),
            old.minEncryptionVersion(),
            old.deletionAllowed(),
            old.autoRotatePeriod());
    return add(key, rotate.material(), revision);
  }

  private long add(TransitKey key, KeyMaterial material, long revision) throws Rejection {
    registry.requireActiveKey(material.envelope());
    registry.addTransitId(material.id());
    keys.put(key.name(), key);
    versions.add(new TransitVersion(key.name(), key.latestVersion(), revision, material));
    return key.latestVersion();
  }

  private void configure(TransitKey old, TransitKey.Update update) throws Rejection {
    long available = update.minAvailableVersion().orElse(old.minAvailableVersion());
    long decryption = Math.max(1, update.minDecryptionVersion().orElse(old.minDecryptionVersion()));
    long encryption = update.minEncryptionVersion().orElse(old.minEncryptionVersion());
    long latest = old.latestVersion();
    require(
        available >= old.minAvailableVersion(),
        TransitRefusal.TRANSIT_VERSIONS_TRIMMED,
        old.minAvailableVersion());
    List<Long> ascending =
        available == 0 && encryption == 0
            ? List.of(decryption, latest)
            : List.of(available, decryption, encryption, latest);
    require(
        Comparators.isInOrder(ascending, Comparator.<Long>naturalOrder()),
        TransitRefusal.TRANSIT_VERSIONS_UNORDERED,
        available,
        decryption,
        encryption,
        latest);

    keys.put(
        old.name(),
        new TransitKey(
            old.name(),
            latest,
            available,
            decryption,
            encryption,
            update.deletionAllowed().orElse(old.deletionAllowed()),
            update.autoRotatePeriod().orElse(old.autoRotatePeriod())));
    if (removeVersions(each -> each.name().equals(old.name()) && each.number() < available)) {
      Coverage.record(Scenario.TRANSIT_VERSION_TRIMMED);
    }
  }

  private void reencrypt(TransitChange.Reencrypt change) throws Rejection {
    registry.requireActiveKey(change.material().envelope());
    for (TransitVersion old : versions(change.name())) {
      if (old.number() == change.number() && old.id().equals(change.material().id())) {
        versions.set(
            versions.indexOf(old),
            new TransitVersion(old.name(), old.number(), old.revision(), change.material()));
        if (storageKey(old) != FakeEnvelope.key(change.material().envelope())) {
          Coverage.record(Scenario.TRANSIT_VERSION_REENCRYPTED);
        }
      }
    }
  }

  private void remove(TransitName name) {
    keys.remove(name);
    var unused = removeVersions(version -> version.name().equals(name));
  }

  private boolean removeVersions(Predicate<TransitVersion> condition) {
    versions.stream().filter(condition).map(TransitVersion::id).forEach(registry::removeTransitId);
    return versions.removeIf(condition);
  }

  /** The keys of the rows that a sweep of this mount may name: first versions, then keys. */
  Stream<Bytes> keysOf(long mount) {
    return Stream.concat(
        versions.stream().filter(each -> each.name().mount() == mount).map(TransitModel::rowKey),
        keys.keySet().stream().filter(name -> name.mount() == mount).map(TransitModel::rowKey));
  }

  private static Bytes rowKey(TransitName name) {
    return Bytes.utf8(KEY_ROWS).concat(name.toBytes());
  }

  private static Bytes rowKey(TransitVersion version) {
    ByteWriter key = new ByteWriter().bytes(Bytes.utf8(VERSION_ROWS));
    return key.bytes(version.name().toBytes()).u8(0).u64(version.number()).toBytes();
  }

  void sweep(List<Bytes> rows) {
    if (removeVersions(version -> rows.contains(rowKey(version)))) {
      Coverage.record(Scenario.TRANSIT_VERSION_SWEPT);
    }
    List.copyOf(keys.keySet()).stream()
        .filter(name -> rows.contains(rowKey(name)))
        .forEach(this::remove);
  }

  long ciphertextsUnder(DekId key) {
    return versions.stream().filter(each -> storageKey(each) == key.value()).count();
  }

  private static long storageKey(TransitVersion version) {
    return FakeEnvelope.key(version.material().envelope());
  }

  void verify(OrderedBytes rows) {
    assertThat(TransitTable.allKeys(CATALOG.state(rows)).toList())
        .as("transit keys")
        .isEqualTo(List.copyOf(keys.values()));
    assertThat(TransitTable.allVersions(CATALOG.state(rows)).toList())
        .as("transit versions")
        .isEqualTo(versions.stream().sorted(Comparator.comparing(TransitModel::rowKey)).toList());
    assertThat(Tables.rows(rows, "!transit-id|")).as("transit ids").hasSameSizeAs(versions);

    for (WrappedKey key : registry.ring()) {
      DekId id = key.id();
      assertThat(new TransitSlice().envelopesUnder(CATALOG.state(rows), id))
          .as("transit versions under key %s", id)
          .isEqualTo(ciphertextsUnder(id));
    }
    assertThat(Tables.rows(rows, "!transit-bytes|")).as("sizes").isEqualTo(expectedSizes(rows));
  }

  /** The rows that count the bytes of each mount, computed from the rows that they count. */
  private static Map<Bytes, Bytes> expectedSizes(OrderedBytes rows) {
    Map<Bytes, Long> sizes = new HashMap<>();
    for (String table : List.of(KEY_ROWS, VERSION_ROWS)) {
      Tables.rows(rows, table)
          .forEach(
              (key, row) -> {
                Bytes mount = key.suffix(table.length()).prefix(Long.BYTES);
                long size = (long) key.length() + row.length();
                sizes.merge(Bytes.utf8("!transit-bytes|").concat(mount), size, Long::sum);
              });
    }
    return Maps.transformValues(sizes, size -> new ByteWriter().u64(size).toBytes());
  }
}
