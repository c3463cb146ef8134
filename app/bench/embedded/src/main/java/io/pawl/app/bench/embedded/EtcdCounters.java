// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

/** Keeps the rows in etcd, through one of its members, and encrypts their values with Tink. */
final class EtcdCounters implements Counters {
  private static final GetOption SERIALIZABLE = GetOption.builder().withSerializable(true).build();

  private final String endpoint;
  private final Client client;
  private final KV kv;
  private final Aead aead;

  EtcdCounters(Properties settings) throws IOException, GeneralSecurityException {
    File ca = new File(settings.getProperty("ca"));
    endpoint = settings.getProperty("endpoint");
    client = Client.builder().endpoints(endpoint).sslContext(tls -> tls.trustManager(ca)).build();
    kv = client.getKVClient();
    aead = new AesGcmJce(Files.readAllBytes(Path.of(settings.getProperty("key"))));
  }

  @Override
  public CompletableFuture<Long> read(int row) {
    return kv.get(key(row)).thenApply(found -> decrypt(row, found.getKvs().get(0)));
  }

  @Override
  public CompletableFuture<Long> readStale(int row) {
    return kv.get(key(row), SERIALIZABLE).thenApply(found -> decrypt(row, found.getKvs().get(0)));
  }

  @Override
  public CompletableFuture<Void> write(int row, long count) {
    return kv.put(key(row), encrypt(row, count)).thenAccept(response -> {});
  }

  @Override
  public CompletableFuture<Void> add(List<Integer> rows) {
    Op[] puts =
        rows.stream()
            .map(row -> Op.put(key(row), encrypt(row, 0), PutOption.DEFAULT))
            .toArray(Op[]::new);
    return kv.txn().Then(puts).commit().thenAccept(response -> {});
  }

  @Override
  public CompletableFuture<Long> increment(int row) {
    return kv.get(key(row)).thenCompose(found -> increment(row, found));
  }

  /** A transaction that conflicts returns the current value, so a retry takes one round trip. */
  private CompletableFuture<Long> increment(int row, GetResponse found) {
    KeyValue current = found.getKvs().get(0);
    ByteSequence key = current.getKey();
    long count = decrypt(row, current) + 1;
    return kv.txn()
        .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(current.getModRevision())))
        .Then(Op.put(key, encrypt(row, count), PutOption.DEFAULT))
        .Else(Op.get(key, GetOption.DEFAULT))
        .commit()
        .thenCompose(
            response ->
                response.isSucceeded()
                    ? completedFuture(count)
                    : increment(row, response.getGetResponses().get(0)));
  }

  private static ByteSequence key(int row) {
    return ByteSequence.from(Rows.key(row), UTF_8);
  }

  private ByteSequence encrypt(int row, long count) {
    try {
      return ByteSequence.from(aead.encrypt(Rows.encode(row, count), key(row).getBytes()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot encrypt row " + row, e);
    }
  }

  private long decrypt(int row, KeyValue stored) {
    try {
      return Rows.decode(
          row, aead.decrypt(stored.getValue().getBytes(), stored.getKey().getBytes()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot decrypt row " + row, e);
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
