// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The errors of transactions, the state machine, the writer registry, the key ring and envelopes.
public enum CoreError implements Sentinel {
  SLOT_TAKEN(
      Kind.CONFLICT,
      "Another node owns this writer slot under this key.",
      "Register under a fallback name, for example alpha#1 instead of alpha. Members do this automatically."),
  WRITER_CLONED(
      Kind.CONFLICT,
      "Another process with the same node name has already registered this epoch.",
      "Register the next free epoch. This usually follows a restored disk, a cloned machine, or two"
          + " processes sharing a name."),
  EPOCH_ROLLBACK(
      Kind.CONFLICT,
      "The epoch is lower than the latest one that this node registered under this key.",
      "Register the next free epoch. This usually follows a disk restore."),
  EPOCH_EXHAUSTED(
      Kind.CONFLICT,
      "This node has used all of its epochs under this key.",
      "The leader rotates such a key. If it has not, its log messages say why."),
  OUTCOME_UNKNOWN(
      Kind.UNRESOLVED,
      "The response was lost.",
      "The change may have been committed, or may still be, even if a read does not show it yet."
          + " Retry only if a duplicate is harmless, as it is for a request with the same"
          + " idempotency key, or a transaction that detects its own earlier commit."),
  REQUEST_FORGOTTEN(
      Kind.NOT_ADMITTED,
      "The cluster no longer retains the result for this idempotency key.",
      "Check whether the change took effect. If it did not, retry with a new key."),
  INPUT_MALFORMED(Kind.INVALID, "The input is invalid.", "Correct the input and retry."),
  WRITE_LIMIT_EXCEEDED(
      Kind.REQUEST_TOO_LARGE,
      "The request exceeds a limit of the store. It had no effect.",
      "Use shorter keys or smaller rows, or split the change into several requests."),
  ENTRY_FULL(
      Kind.OVERLOADED,
      "The request shared a log entry with others that wrote too much. It had no effect.",
      "Retry the request."),
  ENTRY_MALFORMED(
      Kind.CORRUPT,
      "A log entry is malformed.",
      "Check that all nodes run the same version. If they do, keep the data directories and"
          + " report a bug."),
  ENTRY_VERSION_UNKNOWN(
      Kind.CORRUPT,
      "A log entry has an unsupported format version.",
      "Run the version of Pawl that wrote the entry, or a newer one, on every node."),
  ENTRY_OPCODE_UNKNOWN(
      Kind.CORRUPT,
      "A log entry contains an unknown command.",
      "Run the version of Pawl that wrote the entry, or a newer one, on every node."),
  ENTRY_SUBTAG_UNKNOWN(
      Kind.CORRUPT,
      "A log entry contains an unknown kind of key change.",
      "Run the version of Pawl that wrote the entry, or a newer one, on every node."),
  RELEASE_TOO_OLD(
      Kind.CONFLICT,
      "This release of Pawl is too old for the cluster version.",
      "Install a release that supports that cluster version. A cluster version cannot be lowered."),
  CLUSTER_TOO_OLD(
      Kind.CONFLICT,
      "The data is too old for this release of Pawl.",
      "Keep the data, and run Pawl 5.1 on it. Take a backup there, and restore it with this"
          + " release into an empty directory. The other nodes then join that one, each with this"
          + " release and an empty directory. If 5.1 refuses the data too, first follow the advice"
          + " of that release. Stop the application's writes before the backup. Use `pawl backup"
          + " create` or `Node.backUp`, and then `pawl database restore` or `NodeBuilder.restore`."
          + " Give every node the new database ID."),
  TABLE_UNKNOWN(
      Kind.CONFLICT,
      "The data contains a table or a command that this release does not support.",
      "Check the path. Keep the data, and read it with the release of Pawl that wrote it."),
  TRANSACTION_CONFLICT(
      Kind.CONFLICT,
      "Rows that the transaction read changed before it could commit. It had no effect.",
      "Pawl retries until the deadline. If that passes, read fewer rows, or keep slow"
          + " work outside the function."),
  TRANSACTION_TIMED_OUT(
      Kind.OVERLOADED,
      "The transaction did not finish before its deadline.",
      "The transaction had no effect. Retry it, or allow more time."),
  INTERRUPTED(
      Kind.NOT_ADMITTED,
      "The thread that made the call was interrupted.",
      "A transaction that fails this way had no effect. Clear the thread's flag before you retry."),
  READ_EXPIRED(
      Kind.CONFLICT,
      "The member no longer has the state that a read saw, because too much has changed.",
      "Keep slow work outside the function, read less at a time, or retry when fewer rows are"
          + " being written."),
  TRANSACTION_TOO_LARGE(
      Kind.REQUEST_TOO_LARGE,
      "A key, a value or a transaction exceeds its limit.",
      "Use a shorter key, split the value into several rows, or split the work into"
          + " several transactions."),
  CODEC_FAILED(
      Kind.INVALID,
      "A table's codec has rejected a key or a value.",
      "Correct the codec or its input. To inspect or repair stored rows, use a table with"
          + " the same name and Codec.BYTES."),
  UPGRADE_REQUIRED(
      Kind.NOT_ADMITTED,
      "The feature is newer than the cluster version.",
      "Install the new release on every member, and then raise the cluster version, with"
          + " `pawl upgrade` or `Database.upgrade`."),
  INTERNAL_ERROR(
      Kind.BUG,
      "Internal error.",
      "This is a bug in Pawl. Please report it with the surrounding log messages."),
  OUT_OF_MEMORY(
      Kind.ENVIRONMENT,
      "The process has run out of memory or threads.",
      "Give it more memory, or raise its limit on threads, such as ulimit -u or the container's"
          + " limit on PIDs. Then restart it."),
  REGISTRY_KEY_MALFORMED(
      Kind.CORRUPT,
      "A writer registry key in the store is malformed.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),
  REGISTRY_ROW_MALFORMED(
      Kind.CORRUPT,
      "A writer registry row in the store is malformed.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),
  KEY_REPLACED(
      Kind.STALE,
      "The key was rotated while the request was in flight. The request had no effect.",
      "Retry the request."),
  STORED_VALUE_MALFORMED(
      Kind.STORE_FAILED,
      "A row in the store is malformed or missing.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),
  KEY_UNKNOWN(
      Kind.CONFLICT,
      "The cluster has no key with this id.",
      "Use the id of a key in the key ring. `pawl keys list` and `Keys.list` show the keys."),
  KEY_CONFLICT(
      Kind.CONFLICT,
      "A new key is invalid, or conflicts with the existing keys.",
      "Let the cluster generate its keys. Key ids are never reused."),
  KEY_ACTIVE(
      Kind.CONFLICT,
      "An active key cannot be retired.",
      "Rotate the key first, with `pawl rotate` or `Keys.rotate`."),
  KEY_RING_FULL(
      Kind.CONFLICT,
      "The key ring has reached the maximum number of keys.",
      "Retire old keys, with `pawl keys retire` or `Keys.retire`."),
  KEY_RING_CHANGED(
      Kind.CONFLICT,
      "A key was added or retired during the KEK replacement. The request had no effect.",
      "Repeat the replacement, with `pawl kek replace` or `Keys.replaceKek`."),
  NOT_BOOTSTRAPPED(
      Kind.CONFLICT,
      "The cluster has no keys yet.",
      "The first leader generates them. Check that there is a leader, then retry. `pawl"
          + " members list` and `Database.members` show the state of each member."),
  WRITE_COUNT_EXHAUSTED(
      Kind.CONFLICT,
      "The epoch has run out of nonces.",
      "Restart the process, which registers the next epoch."),
  ENVELOPE_MALFORMED(
      Kind.CORRUPT,
      "The ciphertext is truncated, or has an unknown format.",
      "The data is damaged, or was not written by Pawl. Use an intact copy."),
  INTEGRITY(
      Kind.CORRUPT,
      "The ciphertext failed authentication.",
      "The data was modified or corrupted. Use an intact copy.");

  private final Definition definition;

  CoreError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
