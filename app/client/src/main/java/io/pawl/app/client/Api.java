// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.domain.Result;
import io.pawl.domain.access.Rule.Right;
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
import io.pawl.ports.MemberStatus;
import io.pawl.ports.ReplicatedLog;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The JSON documents of the HTTP API. A field is named like the component, but with underscores:
 * {@code epochs_left}.
 */
public final class Api {
  private Api() {}

  /** An error, see RFC 9457. */
  public record Problem(String title, int status, String detail, String sentinel, String remedy) {}

  /**
   * A version of a value, without its text.
   *
   * @param etag the revision that stored it
   * @param length of the text, in bytes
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

  /** All versions of a value, oldest first. */
  public record History(String name, List<Version> versions) {}

  /**
   * Current versions, in the order of their names.
   *
   * @param next continue after this name
   */
  public record Page(List<Version> values, Optional<String> next) {}

  /** Changes that take effect together. */
  public record Transaction(List<Change> changes) {}

  /**
   * Stores or deletes a value. Use {@link #put(String, String)} and {@link #delete}.
   *
   * @param if_ the {@code ETag} that the value must have, or {@code none}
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
     * Stores bytes.
     *
     * @param type the media type that a get returns with them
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

    /** The same change, for a value that is as expected. Otherwise, no change takes effect. */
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

    /** Omits the text, which may be secret. */
    @Override
    public String toString() {
      return put.map(name -> "put " + name).orElseGet(() -> "delete " + delete.orElse(""));
    }
  }

  /** The answer to a change that has no answer of its own. */
  public record Changed(long revision) {}

  /**
   * A line of the stream of changes. Without a name, it says that there was no other change up to
   * the revision.
   *
   * @param change {@code stored} or {@code deleted}
   */
  public record Line(
      long revision, Optional<String> name, Optional<Long> version, Optional<String> change) {}

  /** The keys of a cluster. */
  public record Keys(String cluster, List<Key> keys) {

    public ClusterId clusterId() {
      return ClusterId.parse(cluster);
    }

    /** The key ring as the cluster has it; empty if it has no keys yet. */
    public Optional<KeyRing> ring() {
      return keys.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new KeyRing(
                  active(Purpose.STORAGE),
                  active(Purpose.RAFT),
                  keys.stream().map(Key::ofRing).toList()));
    }

    private DekId active(Purpose purpose) {
      return keys.stream()
          .filter(key -> key.purpose() == purpose && key.state() == KeyState.ACTIVE)
          .map(key -> new DekId(key.id()))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("There is no active key."));
    }
  }

  /**
   * A key.
   *
   * @param revision that added it
   * @param wrapped the key, encrypted with the KEK
   * @param texts how many texts are encrypted under it, older versions included
   * @param writers how many writers have registered under it
   * @param epochsLeft for the writer that has the fewest left
   * @param origin the cluster that made the key, if this one was founded from its backup
   */
  public record Key(
      long id,
      Purpose purpose,
      KeyState state,
      Optional<Instant> created,
      long revision,
      Bytes wrapped,
      long texts,
      int writers,
      int epochsLeft,
      Optional<String> origin) {

    private RingKey ofRing() {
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

  /** Asks for a new key. */
  public record Rotation(Purpose purpose) {}

  /** The new key. */
  public record Rotated(long revision, long key) {}

  /** How many keys are wrapped with another KEK now. */
  public record Rewrapped(long revision, int keys) {}

  /**
   * How many versions are encrypted under another key now.
   *
   * @param damaged the names of those that do not open
   * @param next continue after this name
   */
  public record Resealed(long resealed, List<String> damaged, Optional<String> next) {}

  /** The writers under a key. */
  public record Writers(List<Writer> writers) {}

  /**
   * The owner of a slot under a key, and its epochs.
   *
   * @param slot and {@code node}, {@code incarnation}: in hex
   */
  public record Writer(
      long key, String slot, String node, int first, int last, Optional<String> incarnation) {

    public WriterRow row() {
      return new WriterRow(
          new NodeId(HexFormat.fromHexDigitsToLong(node)),
          new LocalEpoch(first),
          new LocalEpoch(last),
          incarnation.<Incarnation>map(Incarnation.Drawn::parse).orElse(Incarnation.ABSENT));
    }
  }

  /** Asks for an epoch. */
  public record Epoch(long key, int epoch, String incarnation) {}

  /**
   * The response to an accepted registration.
   *
   * @param outcome {@code inserted}, {@code advanced} or {@code replayed}
   * @param writer the slot's row after the registration
   */
  public record Registered(long revision, String outcome, Writer writer) {

    public static Registered of(Result.Done done, Writer writer) {
      Accepted outcome = done.registration().orElseThrow();
      String name =
          outcome instanceof Inserted
              ? "inserted"
              : outcome instanceof Advanced ? "advanced" : "replayed";
      return new Registered(done.revision(), name, writer);
    }

    Result.Done toResult() {
      return Result.Done.registered(
          revision,
          switch (outcome) {
            case "inserted" -> new Inserted(writer.row());
            case "advanced" -> new Advanced(writer.row());
            case "replayed" -> new Replayed(writer.row());
            default ->
                throw new Fault(
                    Sentinel.INPUT_MALFORMED, "Unknown outcome '%s'.".formatted(outcome));
          });
    }
  }

  /** The members, as each one sees itself. */
  public record Members(List<Member> members) {}

  /**
   * A member. One that is down has only a name, an id, addresses and a detail.
   *
   * @param id new for each folder
   * @param address where callers connect
   * @param listen where the other members connect
   * @param state {@code up} or {@code down}
   * @param detail why it is down
   * @param role {@code leader}, {@code follower} or {@code candidate}, or {@code joining} if it is
   *     no member yet
   * @param leader the name of the leader that it knows; empty if it knows none
   * @param waiting why it does not take full part yet; empty if it does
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
      Optional<Long> last,
      Optional<Long> revision,
      Optional<String> engine,
      Optional<String> version,
      Optional<Kek> kek,
      Optional<String> waiting,
      Optional<Instant> certificateExpiry,
      Optional<String> cluster) {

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
          Optional.of(new Kek(status.kekKind(), status.kekIds())),
          Optional.of(status.obstacle().orElse("")),
          status.certificateExpiry(),
          Optional.of(status.cluster().toString()));
    }

    public static Member down(io.pawl.ports.Member member) {
      return new Member(
          member.node(),
          member.id(),
          member.http(),
          member.address(),
          "down",
          Optional.of("It is unreachable."),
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
          certificateExpiry);
    }

    /** Whether it leads, or follows a leader. */
    public boolean takesPart() {
      return role.equals(Optional.of("leader")) || role.equals(Optional.of("follower"));
    }
  }

  /**
   * A node that wants to be a member, or to stay one.
   *
   * @param address where callers connect
   * @param listen where the other members connect
   * @param member whether it was one before
   */
  public record Joining(String cluster, String id, String address, String listen, boolean member) {}

  /**
   * The node is a member.
   *
   * @param acknowledged the last entry that the leader knows it to have
   */
  public record Joined(long acknowledged) {}

  /**
   * Asks for a token.
   *
   * @param name whose rights it gives
   * @param operator whether it may do everything
   * @param seconds how long it is valid; empty for ever
   */
  public record NewToken(String name, boolean operator, Optional<Long> seconds) {}

  /** A new token. Only this document has its secret. */
  public record CreatedToken(String token, String id) {
    @Override
    public String toString() {
      return "token " + id;
    }
  }

  /** All tokens, without their secrets. */
  public record Tokens(List<Token> tokens) {}

  /** A token, without its secret. */
  public record Token(
      String id, String name, boolean operator, Instant created, Optional<Instant> expires) {}

  /** What a name may do with values whose names begin like this. */
  public record Rule(Right right, String prefix) {}

  /** What a name may do beside using the values below itself. */
  public record Rights(String name, boolean denied, List<Rule> rules) {}

  /** All names with rules. */
  public record Access(List<Rights> names) {}

  /** A member's state digest after a log entry; empty if it does not know that digest. */
  public record Digest(Optional<Long> digest) {}

  /** The cluster that was founded. */
  public record Founded(String cluster) {}

  /**
   * A backup on the node that wrote it. Read it in parts.
   *
   * @param id for {@code GET /v1/backup?id=ID&from=BYTE}
   */
  public record Backup(String id, long length) {}

  /**
   * The KEKs of a member.
   *
   * @param ids the one for new keys first
   */
  public record Kek(String kind, List<String> ids) {}
}
