// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A client of one member of an etcd cluster, which encrypts each record with Tink's AES-GCM.
final class EtcdStore implements Store {
  /// What etcd calls a serializable read needs no quorum.
  private static final GetOption STALE = GetOption.builder().withSerializable(true).build();

  /// As the end of a range, this means that the range has none.
  private static final ByteSequence NO_END = ByteSequence.from(new byte[] {0});

  private final String endpoint;
  private final Client client;
  private final KV kv;
  private final Aead aead;

  EtcdStore(Settings settings) throws IOException, GeneralSecurityException {
    File ca = settings.path("ca").toFile();
    endpoint = settings.text("endpoint");
    client = Client.builder().endpoints(endpoint).sslContext(tls -> tls.trustManager(ca)).build();
    kv = client.getKVClient();
    aead = new AesGcmJce(Files.readAllBytes(settings.path("key")));
  }

  @Override
  public Optional<byte[]> get(String key) {
    return read(key, GetOption.DEFAULT).stream().findFirst();
  }

  @Override
  public Optional<byte[]> getStale(String key) {
    return read(key, STALE).stream().findFirst();
  }

  @Override
  public List<byte[]> scan(String from, int limit) {
    return read(from, GetOption.builder().withRange(NO_END).withLimit(limit).build());
  }

  private List<byte[]> read(String key, GetOption option) {
    return kv.get(bytes(key), option).join().getKvs().stream().map(this::decrypt).toList();
  }

  @Override
  public void put(Map<String, byte[]> records) {
    Op[] puts =
        records.entrySet().stream()
            .map(record -> encryptedPut(bytes(record.getKey()), record.getValue()))
            .toArray(Op[]::new);
    kv.txn().Then(puts).commit().join();
  }

  /// The first read may be stale, because the transaction checks it. A transaction that conflicts
  /// returns the current record, so a retry takes one round trip.
  @Override
  public void update(String name, byte[] fields) {
    ByteSequence key = bytes(name);
    KeyValue current = kv.get(key, STALE).join().getKvs().get(0);
    while (true) {
      TxnResponse response =
          kv.txn()
              .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(current.getModRevision())))
              .Then(encryptedPut(key, Records.merge(decrypt(current), fields)))
              .Else(Op.get(key, GetOption.DEFAULT))
              .commit()
              .join();
      if (response.isSucceeded()) {
        return;
      }
      current = response.getGetResponses().get(0).getKvs().get(0);
    }
  }

  private static ByteSequence bytes(String key) {
    return ByteSequence.from(key, UTF_8);
  }

  private Op encryptedPut(ByteSequence key, byte[] record) {
    try {
      return Op.put(
          key, ByteSequence.from(aead.encrypt(record, key.getBytes())), PutOption.DEFAULT);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot encrypt " + key, e);
    }
  }

  private byte[] decrypt(KeyValue stored) {
    try {
      return aead.decrypt(stored.getValue().getBytes(), stored.getKey().getBytes());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot decrypt " + stored.getKey(), e);
    }
  }

  @Override
  public boolean isLeader() {
    StatusResponse status = client.getMaintenanceClient().statusMember(endpoint).join();
    return status.getLeader() == status.getHeader().getMemberId();
  }

  @Override
  public void close() {
    client.close();
  }
}
