// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.domain.LogPosition;
import io.pawl.domain.Result;
import io.pawl.domain.access.Rule.Level;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.RegistrationOutcome.Advanced;
import io.pawl.domain.writer.RegistrationOutcome.Inserted;
import io.pawl.domain.writer.RegistrationOutcome.Replayed;
import io.pawl.domain.writer.WriterRow;
import io.pawl.ports.DiskSpace;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.ReplicatedLog;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The JSON request and response bodies of the HTTP API. Field names are the record components in
 * snake case, so {@code epochsLeft} becomes {@code epochs_left}.
 */
public final class Api {
  private Api() {}

  /** An error response in the format of RFC 9457. */
  public record Problem(String title, int status, String detail, String sentinel, String remedy) {}

  /**
   * The metadata of one version of a value.
   *
   * @param etag the revision that wrote this version
   * @param length the size of the plaintext in bytes
   * @param type the media type
   * @param key the id of the key that it is encrypted under
   */
  public record Version(
      String name,
      long version,
      String etag,
      int length,
      String type,
      Instant stored,
      boolean deleted,
      long key) {}

  /** The retained versions of a value, oldest first. */
  public record History(String name, List<Version> versions) {}

  /**
   * One page of a listing: the current version of each value, sorted by name.
   *
   * @param next the name to continue after; empty on the last page
   */
  public record Page(List<Version> values, Optional<String> next) {}

  /** Changes that are applied atomically. */
  public record Transaction(List<Change> changes) {}

  /**
   * One put or delete in a transaction. Create it with {@link #put(String, String)} or {@link
   * #delete}.
   *
   * @param if_ the {@code ETag} that the value must have, or {@code none} if it must not exist
   */
  public record Change(
      Optional<String> put,
      Optional<String> text,
      Optional<Bytes> base64,
      Optional<String> type,
      Optional<String> delete,
      Optional<String> if_) {

    public static Change put(String name, String text) {
      return new Change(
          Optional.of(name),
          Optional.of(text),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /**
     * Returns a change that stores binary content.
     *
     * @param type the media type that reads will report
     */
    public static Change put(String name, Bytes bytes, String type) {
      return new Change(
          Optional.of(name),
          Optional.empty(),
          Optional.of(bytes),
          Optional.of(type),
          Optional.empty(),
          Optional.empty());
    }

    public static Change delete(String name) {
      return new Change(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of(name),
          Optional.empty());
    }

    /**
     * Returns a conditional copy of this change. If the condition fails, so does the whole
     * transaction.
     */
    public Change onlyIf(Condition condition) {
      return new Change(
          put,
          text,
          base64,
          type,
          delete,
          condition.equals(Condition.NONE)
              ? Optional.empty()
              : Optional.of(
                  condition.equals(Condition.ABSENT)
                      ? "none"
                      : Long.toString(condition.revision())));
    }

    /** Omits the content, which may be secret. */
    @Override
    public String toString() {
      return put.map(name -> "put " + name).orElseGet(() -> "delete " + delete.orElse(""));
    }
  }

  /** The response to a write that returns nothing but its revision. */
  public record WriteResponse(long revision) {}

  /**
   * One line of the change stream. A line without a name is a progress notification: there were no
   * further changes up to its revision.
   *
   * @param change {@code stored} or {@code deleted}
   */
  public record ChangeEvent(
      long revision, Optional<String> name, Optional<Long> version, Optional<String> change) {}

  /** The data encryption keys of a cluster. */
  public record KeyList(String cluster, List<Key> keys) {

    public ClusterId clusterId() {
      return ClusterId.parse(cluster);
    }

    /** Returns the cluster's key ring, or empty if it has no keys yet. */
    public Optional<KeyRing> ring() {
      return keys.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new KeyRing(
                  active(Purpose.STORAGE),
                  active(Purpose.RAFT),
                  keys.stream().map(Key::toRingKey).toList()));
    }

    private DekId active(Purpose purpose) {
      return keys.stream()
          .filter(key -> key.purpose() == purpose && key.state() == KeyState.ACTIVE)
          .map(key -> new DekId(key.id()))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("No active key for " + purpose + "."));
    }
  }

  /**
   * A wrapped data encryption key and its usage.
   *
   * @param revision the revision that added the key
   * @param wrapped the key material, encrypted with the KEK
   * @param versions the number of ciphertexts under this key, including those of older versions
   * @param writers the number of writers registered under this key
   * @param epochsLeft the fewest epochs that any writer has left
   * @param origin the cluster that generated the key, if the key came from a backup
   */
  public record Key(
      long id,
      Purpose purpose,
      KeyState state,
      Optional<Instant> created,
      long revision,
      Bytes wrapped,
      long versions,
      int writers,
      int epochsLeft,
      Optional<String> origin) {

    private RingKey toRingKey() {
      return new RingKey(
          new DekId(id),
          purpose,
          new WrappedDek(wrapped),
          created
              .<CreatedAt>map(time -> new CreatedAt.Recorded(time.toEpochMilli()))
              .orElse(CreatedAt.UNRECORDED),
          revision,
          origin.map(ClusterId::parse));
    }
  }

  /** A request to rotate the key for a purpose. */
  public record RotateRequest(Purpose purpose) {}

  /** The id of the new active key, and the revision that added it. */
  public record RotateResponse(long revision, long key) {}

  /** The number of keys that were rewrapped, and the revision that stored them. */
  public record RewrapResponse(long revision, int keys) {}

  /** The names of the members that have compacted their logs. */
  public record Compacted(List<String> members) {}

  /**
   * The result of re-encrypting one batch of values.
   *
   * @param reencrypted the number of versions that were re-encrypted
   * @param damaged the names of the values that could not be decrypted
   * @param next the name to continue after; empty after the last batch
   */
  public record ReencryptResponse(long reencrypted, List<String> damaged, Optional<String> next) {}

  /** A {@linkplain Page page} of the writers registered under a key. */
  public record WriterList(List<Writer> writers, Optional<String> next) {}

  /**
   * A row of the writer registry: the node that owns a slot under a key, and the first and last
   * epoch that it registered. {@code slot}, {@code node} and {@code incarnation} are hexadecimal.
   */
  public record Writer(
      long key, String slot, String node, int first, int last, Optional<String> incarnation) {

    public WriterRow toRow() {
      return new WriterRow(
          new NodeId(HexFormat.fromHexDigitsToLong(node)),
          new LocalEpoch(first),
          new LocalEpoch(last),
          incarnation.<Incarnation>map(Incarnation.Present::parse).orElse(Incarnation.ABSENT));
    }
  }

  /** A request to register an epoch. */
  public record RegisterRequest(long key, int epoch, String incarnation) {}

  /**
   * The response to an accepted registration.
   *
   * @param outcome {@code inserted}, {@code advanced} or {@code replayed}
   * @param writer the slot's row after the registration
   */
  public record RegisterResponse(long revision, String outcome, Writer writer) {

    public static RegisterResponse of(Result.Done done, Writer writer) {
      return new RegisterResponse(
          done.revision(), nameOf(done.registration().orElseThrow()), writer);
    }

    public static String nameOf(Accepted outcome) {
      return outcome instanceof Inserted
          ? "inserted"
          : outcome instanceof Advanced ? "advanced" : "replayed";
    }

    Result.Done toResult() {
      return Result.Done.registered(
          revision,
          switch (outcome) {
            case "inserted" -> new Inserted(writer.toRow());
            case "advanced" -> new Advanced(writer.toRow());
            case "replayed" -> new Replayed(writer.toRow());
            default ->
                throw new Fault(
                    Sentinel.INPUT_MALFORMED, "Unknown outcome '%s'.".formatted(outcome));
          });
    }
  }

  /** The members, as each one sees itself. */
  public record MemberList(List<Member> members) {}

  /**
   * The status of a member. For a member that is down, all optional fields except {@code detail}
   * are empty.
   *
   * @param id unique to the member's data directory
   * @param address the address of the client API
   * @param listen the address for Raft traffic from other members
   * @param state {@code up} or {@code down}
   * @param detail why the member is down
   * @param role {@code leader}, {@code follower} or {@code candidate}, or {@code joining} if the
   *     node is not a member yet. A suspended member is {@code copied}, {@code damaged} or {@code
   *     rejoining}
   * @param leader the name of the leader; an empty string if the member knows of none
   * @param waiting why the member is not ready; an empty string if it is
   */
  public record Member(
      String name,
      String id,
      String address,
      String listen,
      String state,
      Optional<String> detail,
      Optional<String> role,
      Optional<String> leader,
      Optional<Long> term,
      Optional<Long> applied,
      Optional<Long> committed,
      Optional<LogPosition> last,
      Optional<Long> revision,
      Optional<String> engine,
      Optional<String> version,
      Optional<KekInfo> kek,
      Optional<String> waiting,
      Optional<Instant> certificateExpiry,
      Optional<String> cluster,
      Optional<DiskSpace> disk,
      Optional<MemberStatus.Origin> origin) {

    public static Member of(MemberStatus status) {
      return new Member(
          status.member().node(),
          status.member().id(),
          status.member().http(),
          status.member().address(),
          "up",
          Optional.empty(),
          Optional.of(status.log().role()),
          Optional.of(status.leader().orElse("")),
          Optional.of(status.log().term()),
          Optional.of(status.log().applied()),
          Optional.of(status.log().committed()),
          Optional.of(status.log().last()),
          Optional.of(status.revision()),
          Optional.of(status.engine()),
          Optional.of(status.version()),
          Optional.of(new KekInfo(status.kekKind(), status.kekIds())),
          Optional.of(status.notReadyReason().orElse("")),
          status.certificateExpiry(),
          Optional.of(status.cluster().toString()),
          Optional.of(status.disk()),
          status.origin());
    }

    public static Member down(io.pawl.ports.Member member) {
      return new Member(
          member.node(),
          member.id(),
          member.http(),
          member.address(),
          "down",
          Optional.of("Unreachable."),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /** The inverse of {@link #of}, for a member that is up. */
    public MemberStatus toStatus() {
      return new MemberStatus(
          new io.pawl.ports.Member(id, listen, address),
          ClusterId.parse(cluster.orElseThrow()),
          new ReplicatedLog.Status(
              role.orElseThrow(),
              term.orElseThrow(),
              applied.orElseThrow(),
              committed.orElseThrow(),
              last.orElseThrow()),
          leader.filter(text -> !text.isEmpty()),
          revision.orElseThrow(),
          engine.orElseThrow(),
          version.orElseThrow(),
          kek.orElseThrow().kind(),
          kek.orElseThrow().ids(),
          waiting.filter(text -> !text.isEmpty()),
          certificateExpiry,
          disk.orElseThrow(),
          origin);
    }

    /** Returns whether this member is the leader or a follower. */
    public boolean isLeaderOrFollower() {
      return role.equals(Optional.of("leader")) || role.equals(Optional.of("follower"));
    }
  }

  /**
   * A node's request to join a cluster, or to confirm that it is still a member.
   *
   * @param address the address of its client API
   * @param listen its address for Raft traffic
   * @param member whether the node has already been accepted as a member
   */
  public record JoinRequest(
      String cluster, String id, String address, String listen, boolean member) {}

  /**
   * Confirms that the node is a member.
   *
   * @param acknowledged the index of the last log entry that the node has acknowledged to the
   *     leader
   */
  public record JoinResponse(long acknowledged) {}

  /**
   * A request to create a token.
   *
   * @param name the principal that the token authenticates
   * @param operator whether the token grants all permissions
   * @param seconds the TTL; empty if the token never expires
   */
  public record CreateTokenRequest(String name, boolean operator, Optional<Long> seconds) {}

  /** A newly created token. This is the only response that contains its secret. */
  public record CreateTokenResponse(String token, String id) {
    @Override
    public String toString() {
      return "token " + id;
    }
  }

  /** A {@linkplain Page page} of tokens, without their secrets. */
  public record TokenList(List<TokenInfo> tokens, Optional<String> next) {}

  /** The metadata of a token, without its secret. */
  public record TokenInfo(
      String id, String name, boolean operator, Instant created, Optional<Instant> expires) {}

  /** Grants a permission on all values under a prefix. */
  public record Rule(Level level, String prefix) {}

  /** A principal's access rules, which add to the default access to its own prefix. */
  public record PrincipalRules(String name, boolean denied, List<Rule> rules) {}

  /** A {@linkplain Page page} of the principals that have access rules. */
  public record RuleList(List<PrincipalRules> names, Optional<String> next) {}

  /** A member's state digest at a log index; empty if the member has no digest for that index. */
  public record Digest(Optional<Long> digest) {}

  /** The id of a newly initialized cluster. */
  public record InitResponse(String cluster) {}

  /**
   * A backup that is ready to be downloaded, in chunks, from the member that wrote it.
   *
   * @param id identifies the backup in {@code GET /v1/backup?id=ID&from=BYTE}
   */
  public record Backup(String id, long length) {}

  /**
   * The KEKs that a member is configured with.
   *
   * @param ids their ids, starting with the KEK that wraps new keys
   */
  public record KekInfo(String kind, List<String> ids) {}
}
