// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.Arrays;
import java.util.Optional;

/**
 * A named error. Names never change: they are in logs, answers and documentation. Each has a
 * meaning and a remedy of one line.
 */
public enum Sentinel {
  SLOT_TAKEN(
      ExitClass.REGISTRATION_REFUSED,
      "Another node already owns this writer slot under this key.",
      "Rename one of them, for example from alpha to alpha#1. The Java library does this by"
          + " itself."),
  WRITER_CLONED(
      ExitClass.REGISTRATION_REFUSED,
      "Another process with this node's name has already registered this epoch.",
      "Register again with the next free epoch. Usual causes: a restored disk, a cloned machine,"
          + " two processes with one name."),
  EPOCH_ROLLBACK(
      ExitClass.REGISTRATION_REFUSED,
      "The epoch is lower than the highest one that this node has registered under this key.",
      "Register again with the next free epoch. Usual cause: a disk that was restored from a"
          + " backup."),
  KEY_ID_RESERVED(
      ExitClass.REGISTRATION_REFUSED,
      "Key id 0 is reserved.",
      "Use the id of a key that the cluster has, from 1 to 4294967295."),
  NODE_ID_RESERVED(
      ExitClass.REGISTRATION_REFUSED,
      "Node id 0 is reserved.",
      "Derive the id from the node's name; no name has id 0."),
  EPOCH_EXHAUSTED(
      ExitClass.REGISTRATION_REFUSED,
      "This node has used all its epochs under this key.",
      "Rotate the key. Under the next one, epochs start at 0 again."),
  OVERLOADED(
      ExitClass.REFUSED, "The node has too much to do. Nothing has changed.", "Retry in a moment."),
  NO_LEADER(
      ExitClass.NO_QUORUM,
      "No leader could be reached. Nothing has changed.",
      "Check with `pawl members` that a majority of the members is up, then retry."),
  OUTCOME_UNKNOWN(
      ExitClass.UNKNOWN_OUTCOME,
      "The response was lost. The change may be committed or not.",
      "Look whether it took effect before you repeat it, for example with `pawl list`, `pawl keys`"
          + " or `pawl members`. A registration can be repeated as it is."),
  REQUEST_FORGOTTEN(
      ExitClass.UNKNOWN_OUTCOME,
      "The cluster has forgotten whether a request with this id took effect.",
      "Look whether it did. If not, repeat it with a new id."),
  TLS_REQUIRED(
      ExitClass.REFUSED,
      "A network needs TLS, on both sides of each connection. Others could read the secrets.",
      "Use https addresses, and name certificates with --tls-cert, --tls-key and --tls-ca. `pawl"
          + " certs` creates some for a trial. If you trust the network, use --insecure."),
  CERTIFICATE_UNUSABLE(
      ExitClass.REFUSED,
      "A certificate, its private key or the CA cannot be used.",
      "Correct the named file. It must be PEM, and a private key must not be encrypted."),
  NOT_AUTHENTICATED(
      ExitClass.REFUSED,
      "The client or the node has not proved its name.",
      "Send a token, or use valid certificates of one CA with the name as the common name. `openssl"
          + " x509 -noout -subject -issuer -dates -in FILE` shows them."),
  NOT_PERMITTED(
      ExitClass.REFUSED,
      "The caller's name does not permit this request.",
      "Ask an operator, who can permit more with `pawl allow`."),
  AUTHORIZATION_STALE(
      ExitClass.REFUSED,
      "The credential or the access rules changed while the request was in flight. It had no effect.",
      "Retry the request."),
  TOKEN_UNKNOWN(
      ExitClass.REFUSED,
      "There is no such token, or it has expired or was revoked.",
      "An operator can make another one with `pawl token create`."),
  TOKEN_NOT_FOUND(
      ExitClass.REFUSED,
      "There is no such token to revoke.",
      "List the ids of all tokens with `pawl token list`."),
  ORIGIN_REFUSED(
      ExitClass.REFUSED,
      "The request seems to come from a web page on another site.",
      "Address the node as localhost, by IP address or by the host in --http, and send no foreign Origin header."),
  RULE_UNKNOWN(
      ExitClass.REFUSED, "There is no such rule.", "Look at the rules with `pawl access`."),
  RULES_FULL(
      ExitClass.REFUSED,
      "The name has the maximum number of rules.",
      "Allow shorter prefixes. `pawl deny` removes all rules of a name first."),
  TRAIL_FAILED(
      ExitClass.REFUSED,
      "This member cannot write its audit log, so it refuses requests.",
      "Check the file of `pawl serve --audit-log` on this member, and the free space of its disk."),
  REQUEST_MALFORMED(
      ExitClass.INTEGRITY,
      "The node does not know this kind of request.",
      "Correct the path of the request, or compare the versions of the client and the nodes."),
  METHOD_UNKNOWN(
      ExitClass.INTEGRITY,
      "The path exists, but not with this HTTP method.",
      "Use one of the methods that the error names."),
  INPUT_MALFORMED(
      ExitClass.INTEGRITY,
      "A part of the input is invalid.",
      "Correct it. `pawl COMMAND --help` shows an example."),
  FILE_UNREADABLE(
      ExitClass.USAGE,
      "A file or folder could not be read.",
      "Check its name, its permissions and the device, then repeat the command."),
  OUTPUT_FAILED(
      ExitClass.UNKNOWN_OUTCOME,
      "The output of the command could not be written completely.",
      "Free disk space, or write elsewhere. Changes that the command has made remain: before you"
          + " repeat a rotation, check `pawl keys`."),

  ENTRY_MALFORMED(
      ExitClass.INTEGRITY,
      "A log entry does not have the format of its kind.",
      "Compare the versions of the nodes. If they are equal, the log is damaged: move the data"
          + " folder away and start the node with an empty one. Do this to one node at a time,"
          + " while the others are up."),
  ENTRY_VERSION_UNKNOWN(
      ExitClass.INTEGRITY,
      "A log entry has a version that this build does not know.",
      "Run the version that wrote the entry, or a newer one, on every node."),
  ENTRY_OPCODE_UNKNOWN(
      ExitClass.INTEGRITY,
      "A log entry is of a kind that this build does not know.",
      "Run the version that wrote the entry, or a newer one, on every node."),
  ENTRY_SUBTAG_UNKNOWN(
      ExitClass.INTEGRITY,
      "A key change in the log is of a kind that this build does not know.",
      "Run the version that wrote the entry, or a newer one, on every node."),

  LOG_FAILED(
      ExitClass.HALTED,
      "The replicated log could not be written or read.",
      "Check disk space, permissions and the device. Then restart the node."),
  LOG_DAMAGED(
      ExitClass.INTEGRITY,
      "A part of a Ratis log cannot be read.",
      "Move the folder of this member away and start it with an empty one: it recovers from the"
          + " other members. Do this to one member at a time, while the others are up."),
  LOG_NOT_SEALED(
      ExitClass.REFUSED,
      "The log has plain entries.",
      "Old ones disappear when the log is purged after a snapshot. If new ones appear, look for a"
          + " member that does not seal."),
  LOG_NOT_READY(
      ExitClass.REFUSED,
      "This member has no session yet, so it cannot seal.",
      "Clients retry by themselves, and so does the member. Its log says why it gets no session."),
  LOG_ENTRY_TOO_LARGE(
      ExitClass.REFUSED,
      "The sealed entry would be longer than Ratis allows.",
      "Propose less at once, or raise raft.server.log.appender.buffer.byte-limit on all members."),
  LOG_ENTRY_UNSUPPORTED(
      ExitClass.REFUSED,
      "Ratis writes a part of this entry outside of its log, where Pawl cannot seal it.",
      "Put all data into the log: a sealed log takes no stateMachineData and no data streams."),
  LOG_ENTRY_ALTERED(
      ExitClass.INTEGRITY,
      "A sealed entry of the log was changed, damaged or moved.",
      "Remove this member from its group, and add it again with an empty folder. It must not vote"
          + " with less than it had."),
  LOG_ENTRY_PLAIN(
      ExitClass.INTEGRITY,
      "The log has a plain entry, and this member requires sealed ones.",
      "If the entry is from before all members sealed, start this one in the mode SEALING until it"
          + " is purged. Else someone inserted it: remove this member from its group, and add it"
          + " again with an empty folder."),
  HISTORY_DIVERGED(
      ExitClass.HALTED,
      "This member has another state than the others, although it has applied the same entries.",
      "Keep its data folder for an analysis, and start the node with an empty one."),
  NOT_INITIALIZED(
      ExitClass.NO_QUORUM,
      "The node belongs to no cluster yet.",
      "For a new cluster, run `pawl init` on one node. For an existing one, name members of it with"
          + " `serve --join`."),
  ALREADY_INITIALIZED(
      ExitClass.REFUSED,
      "There is a cluster already.",
      "If this node is a member of it, there is nothing to do. To found another cluster, start a"
          + " node with an empty folder and without --join."),
  RECOVERY_REFUSED(
      ExitClass.REFUSED,
      "The cluster has a leader or can elect one, so recovery could split it in two.",
      "Wait for the election, and check that the running members reach each other's --listen. To recover anyway, stop the others first."),
  MEMBERS_CHANGING(
      ExitClass.NO_QUORUM,
      "The members are changing, one at a time.",
      "Wait. `pawl members` shows the result."),
  MEMBERS_MISSING(
      ExitClass.NO_QUORUM,
      "Too few members answer to change them: the cluster could lose its majority.",
      "Start the members that the error names. A node that wants to join goes on by itself then."),
  MEMBER_UNKNOWN(
      ExitClass.REFUSED,
      "There is no member with this name.",
      "List the members with `pawl members`."),
  MEMBER_REMOVED(
      ExitClass.HALTED,
      "This node was a member, and was removed or replaced.",
      "Nothing to do if this was intended. To add the machine again, start the node with an empty"
          + " folder."),
  MEMBER_LOST_DATA(
      ExitClass.HALTED,
      "The folder of this member lacks entries that it had acknowledged.",
      "Usual cause: a disk that was set back to an earlier state. Start the node with an empty"
          + " folder."),
  NAME_IN_USE(
      ExitClass.REFUSED,
      "A member with this name is up.",
      "Give the node another name. To replace that member, stop it first."),
  INTERNAL_ERROR(
      ExitClass.BUG, "Pawl has a bug.", "Report it with the lines of the log around it."),

  REGISTRY_KEY_MALFORMED(
      ExitClass.INTEGRITY,
      "A key in the store is not the key of a registry row.",
      "Move the data folder away and start the node with an empty one: it recovers from the other"
          + " members. Do this to one node at a time, while the others are up."),
  REGISTRY_ROW_MALFORMED(
      ExitClass.INTEGRITY,
      "A value in the store is not a registry row.",
      "Move the data folder away and start the node with an empty one: it recovers from the other"
          + " members. Do this to one node at a time, while the others are up."),

  SNAPSHOT_MALFORMED(
      ExitClass.INTEGRITY,
      "The file is not a complete and undamaged snapshot.",
      "Write the snapshot again, or copy it again."),
  SNAPSHOT_VERSION_UNKNOWN(
      ExitClass.INTEGRITY,
      "The snapshot has a version that this build does not know.",
      "Install it with the version that wrote it, or a newer one."),
  SNAPSHOT_FOREIGN(
      ExitClass.REFUSED,
      "The snapshot belongs to another cluster.",
      "Install a snapshot of this cluster."),
  SNAPSHOT_EMPTY(
      ExitClass.REFUSED,
      "The member has applied no entry yet, so there is nothing to write.",
      "Wait until `pawl members` shows an applied entry, then retry."),

  STORE_UNSUPPORTED(
      ExitClass.REFUSED,
      "The storage engine is not available, or cannot read what another version of it wrote.",
      "Use that version, or name another engine with --store: the node fills its store again."),
  STORE_LOCKED(
      ExitClass.REFUSED,
      "Another process uses this data folder.",
      "Stop the other process, or choose another data folder."),
  STORE_CLOSED(ExitClass.BUG, "The store was used after it was closed.", "Open the store again."),
  STORE_UNAVAILABLE(
      ExitClass.HALTED,
      "The store could not be read or written.",
      "Check disk space, permissions and the device. Then restart the node."),
  STORE_CORRUPTED(
      ExitClass.INTEGRITY,
      "The store's files are damaged, or have lost rows.",
      "Move the data folder away and start the node with an empty one: it recovers from the other"
          + " members. Do this to one node at a time, while the others are up."),
  STATE_MISMATCH(
      ExitClass.REFUSED,
      "The data folder belongs to another node or cluster, or parts of it do not belong together.",
      "Give the node its own data folder. If a part of it is lost, move the folder away and start"
          + " the node with an empty one."),
  FILESYSTEM_UNSUPPORTED(
      ExitClass.REFUSED,
      "The file system of the data folder cannot write, sync and rename files durably.",
      "Use a data folder on a local file system."),
  ADDRESS_UNAVAILABLE(
      ExitClass.REFUSED,
      "The node cannot listen at its address.",
      "Stop the process that uses the port, or choose another one."),

  VALUE_UNKNOWN(
      ExitClass.REFUSED, "There is no value with this name.", "List the names with `pawl list`."),
  VERSION_MISMATCH(
      ExitClass.REFUSED,
      "The value has another version than expected. Nothing has changed.",
      "Read the value again, and repeat the change with its new version. `pawl history` lists the"
          + " versions."),
  VERSION_UNKNOWN(
      ExitClass.REFUSED,
      "The value does not have this version.",
      "List its versions with `pawl history`. A value keeps its last ten."),
  KEY_REPLACED(
      ExitClass.REFUSED,
      "The value was sealed under a key that was replaced meanwhile. Nothing has changed.",
      "Repeat the request."),
  VALUE_TOO_LARGE(
      ExitClass.REFUSED,
      "The value is larger than a value may be.",
      "Store at most 1 MiB under a name. `pawl seal` encrypts files of up to 64 MiB."),
  DISK_SPACE_LOW(
      ExitClass.REFUSED,
      "The leader has too little free disk space for new values. It still accepts deletions.",
      "Free disk space, or remove values with `pawl delete NAME --history`. `pawl serve --reserve`"
          + " sets the limit."),
  NAME_MALFORMED(
      ExitClass.REFUSED,
      "This cannot be the name of a value.",
      "Use 1 to 512 bytes of UTF-8 without control characters, such as app/db/password."),
  CHANGES_FORGOTTEN(
      ExitClass.REFUSED,
      "The cluster no longer has all changes since this revision.",
      "Read the current values with `pawl list`, and watch again without --from."),
  STORED_VALUE_MALFORMED(
      ExitClass.INTEGRITY,
      "A record in the store is not a value.",
      "Move the data folder away and start the node with an empty one: it recovers from the other"
          + " members. Do this to one node at a time, while the others are up."),

  WRITER_UNKNOWN(
      ExitClass.REFUSED,
      "No writer has registered in this slot.",
      "List the writers with `pawl writers`."),
  KEY_UNKNOWN(
      ExitClass.REGISTRATION_REFUSED,
      "The cluster has no key with this id.",
      "Use the id of a key that `pawl keys` lists. Values that another cluster has sealed must be"
          + " opened there."),
  KEY_CONFLICT(
      ExitClass.REFUSED,
      "Another key has this id or these bytes.",
      "Use a new id and a new key. A key id means the same bytes forever."),
  KEY_SIZE(
      ExitClass.REFUSED,
      "A key has the wrong size.",
      "A DEK has 32 bytes, and a wrapped one 1 to 4096. Let the cluster generate the keys."),
  KEY_RING_FULL(
      ExitClass.REFUSED,
      "The key ring has the maximum number of keys.",
      "Start a new cluster for new values. This one can still open what its keys have sealed."),
  KEY_RING_CHANGED(
      ExitClass.REFUSED,
      "The cluster got another key while all keys were wrapped with the new KEK. Nothing has"
          + " changed.",
      "Repeat `pawl kek replace`."),
  KEY_RING_MALFORMED(
      ExitClass.INTEGRITY,
      "A value in the store is not a key ring.",
      "Move the data folder away and start the node with an empty one: it recovers from the other"
          + " members. Do this to one node at a time, while the others are up."),
  KEY_RING_VERSION_UNKNOWN(
      ExitClass.INTEGRITY,
      "The stored key ring has a version that this build does not know.",
      "Run the version that wrote it, or a newer one."),
  ALREADY_BOOTSTRAPPED(
      ExitClass.REFUSED,
      "The cluster already has its first keys.",
      "Nothing to do. To make a new key, use `pawl rotate --purpose storage`."),
  NOT_BOOTSTRAPPED(
      ExitClass.REFUSED,
      "The cluster has no keys yet.",
      "The first leader makes them. Check with `pawl members` that there is one, then retry."),
  MEMBERS_NOT_READY(
      ExitClass.REFUSED,
      "Not every member can unwrap keys with this member's KEK. Nothing has changed.",
      "Start all members with the same KEK, then retry."),
  KEK_REQUIRED(
      ExitClass.KEK,
      "Encryption needs a KEK.",
      "Name the KEK with --kek-file or the --pkcs11 options. `pawl kek generate FILE` creates"
          + " one."),
  KEK_INSECURE(
      ExitClass.KEK,
      "Other users could read or replace the KEK, or its PIN.",
      "In a file: your own regular file with mode 0600 or less, not a link. In a token: a key that"
          + " is sensitive and not extractable."),
  KEK_MALFORMED(
      ExitClass.KEK,
      "The KEK does not have exactly 32 raw bytes.",
      "Use a file that `pawl kek generate` has created. A line break at its end is one byte too"
          + " many."),
  KEK_EXISTS(
      ExitClass.KEK,
      "The file for the new KEK already exists.",
      "Choose another name. Without the old KEK, every key that it has wrapped would be lost."),
  KEK_MISMATCH(
      ExitClass.KEK,
      "The KEK does not unwrap a key of this cluster.",
      "Use the KEK that the keys were wrapped with. If it was replaced, name both: --kek-file NEW"
          + " --old-kek-file OLD."),
  KEK_UNAVAILABLE(
      ExitClass.KEK,
      "The file or token with the KEK does not respond.",
      "Check the file's permissions, or the token and its PIN. A running node retries by itself;"
          + " restart anything else."),
  WRITE_COUNT_EXHAUSTED(
      ExitClass.REGISTRATION_REFUSED,
      "The session has used all its nonces.",
      "Open another session, which gets the next epoch."),
  NONCE_SIZE(
      ExitClass.INTEGRITY, "A nonce does not have 12 bytes.", "Use the nonce of an envelope."),
  NONCE_REPEATED(
      ExitClass.INTEGRITY,
      "Different values were sealed with one nonce under the same key and salt.",
      "Restart all programs that seal, rotate the key, and assume that these values are known. If"
          + " one of them does not open, it is only damaged."),
  ENVELOPE_SHORT(
      ExitClass.INTEGRITY,
      "The bytes are too short for a sealed value.",
      "Use the complete envelope."),
  ENVELOPE_VERSION_UNKNOWN(
      ExitClass.INTEGRITY,
      "The sealed value has a version that this build does not know.",
      "Open it with the version that sealed it, or a newer one. It may also not be a sealed"
          + " value."),
  ENVELOPE_FLAG_UNKNOWN(
      ExitClass.INTEGRITY,
      "The sealed value has a flag that this build does not know.",
      "Open it with the version that sealed it, or a newer one."),
  INTEGRITY(
      ExitClass.INTEGRITY,
      "The sealed value or its context is not what was sealed.",
      "Use the context that the value was sealed with. If it is right, the value was changed or"
          + " damaged."),
  INPUT_TOO_LARGE(
      ExitClass.INTEGRITY,
      "The input is larger than a value may be.",
      "Divide it into parts of at most 64 MiB, and seal each with a different context.");

  private static final ImmutableMap<String, Sentinel> BY_NAME =
      Maps.uniqueIndex(Arrays.asList(values()), Sentinel::name);

  private final ExitClass exitClass;
  private final String meaning;
  private final String remedy;

  Sentinel(ExitClass exitClass, String meaning, String remedy) {
    this.exitClass = exitClass;
    this.meaning = meaning;
    this.remedy = remedy;
  }

  /** The sentinel with this name. */
  public static Optional<Sentinel> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  public ExitClass exitClass() {
    return exitClass;
  }

  public String meaning() {
    return meaning;
  }

  public String remedy() {
    return remedy;
  }
}
