// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.login.SecretId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.domain.writer.StoredRowCodec;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Round-trips a row through the codec of its table. */
public final class RowCodecs {
  private RowCodecs() {}

  /** Decodes {@code row} as if it were stored under {@code key}, and encodes the result. */
  public static Bytes reencode(Bytes key, Bytes row) {
    State view = new State(new SingleRow(key, row));
    String table = new String(key.toArray(), StandardCharsets.ISO_8859_1).replaceAll("\\|.*", "");
    return switch (table) {
      case "!encryption" ->
          key.equals(KeyRingCodec.KEY)
              ? KeyRingCodec.encode(view.keys().ring().orElseThrow())
              : StoredRowCodec.encodeValue(
                  view.writers().get(StoredRowCodec.decodeKey(key).orElseThrow()).orElseThrow());
      case "!value" ->
          ValueCodec.encode(view.values().history(ValueTable.nameOf(key)).orElseThrow());
      case "!change" ->
          ValueCodec.encode(
              view.changes().after(number(key.suffix(8)) - 1).items().get(0).values());
      case "!mount" ->
          row.isEmpty()
              ? row
              : MountCodec.write(new ByteWriter(), parse(row, MountCodec::read)).toBytes();
      case "!policy" ->
          PolicyCodec.write(
                  new ByteWriter(),
                  view.policies().get(new PolicyName(text(key.suffix(8)))).orElseThrow())
              .toBytes();
      case "!role" ->
          LoginCodec.write(new ByteWriter(), parse(row, LoginCodec::readRole)).toBytes();
      case "!secret-id" -> {
        Bytes digest = key.suffix(key.length() - Token.DIGEST_LENGTH);
        SecretId secretId = parse(row, in -> SecretIdCodec.readSecretId(digest, in));
        yield SecretIdCodec.write(new ByteWriter(), secretId).toBytes();
      }
      case "!token" ->
          TokenCodec.write(new ByteWriter(), view.tokens().stored(key.suffix(7)).orElseThrow())
              .toBytes();
      case "!transit-key" -> TransitCodec.encode(Rows.parse(row, TransitCodec::readKey));
      case "!transit-version" -> TransitCodec.encode(Rows.parse(row, TransitCodec::readVersion));
      case "!result" -> {
        RequestId id = parse(key.suffix(8), RequestId::read);
        yield StoredResult.encode(view.results().get(id).orElseThrow());
      }
      case "!applied" ->
          new ByteWriter()
              .u64(view.applied().term())
              .u64(view.applied().index())
              .u64(view.digest())
              .toBytes();
      case "!count",
          "!mount-count",
          "!policy-bytes",
          "!revision",
          "!rules-version",
          "!token-bytes",
          "!token-children",
          "!transit-bytes",
          "!transit-count",
          "!transit-restored" ->
          Rows.u64(Rows.number(row));
      default -> row;
    };
  }

  private static String text(Bytes utf8) {
    return new String(utf8.toArray(), StandardCharsets.UTF_8);
  }

  private static long number(Bytes bytes) {
    return parse(bytes, in -> in.u64("number"));
  }

  private static <T> T parse(Bytes bytes, Function<ByteReader, T> parser) {
    return Decoded.parse(bytes, Sentinel.ENTRY_MALFORMED, parser).orElseThrow();
  }

  private record SingleRow(Bytes key, Bytes row) implements OrderedBytes {
    @Override
    public Optional<Bytes> get(Bytes requested) {
      return Optional.of(row).filter(unused -> requested.equals(key));
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      if (from.compareTo(key) <= 0) {
        var unused = visitor.test(key, row);
      }
    }
  }
}
