// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import com.google.common.collect.ImmutableList;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import java.util.List;
import java.util.stream.Stream;

/// The reasons for which a command can be refused. Each has a code, a message template, and the
/// labels of the numbers that fill in the template.
///
/// The state stores a [Refusal] as the code and the numbers, so never add, remove or reorder the
/// labels of a code. A template can be reworded at any time.
public enum RefusalCode {
  WRITER_KEY_UNKNOWN(
      20,
      CoreError.KEY_UNKNOWN,
      "Node {node:hex} cannot register under key {key}, which is not a raft key in the key ring.",
      "node",
      "key"),
  WRITER_KEY_NOT_ADDED(
      21,
      CoreError.KEY_UNKNOWN,
      "Node {node:hex} cannot register under key {key}, which is not the raft key that this command adds.",
      "node",
      "key"),
  SLOT_TAKEN(
      22,
      CoreError.SLOT_TAKEN,
      "Node {node:hex} cannot register under key {key}: its slot belongs to node {owner:hex}.",
      registrationLabels()),
  EPOCH_ROLLBACK(
      23,
      CoreError.EPOCH_ROLLBACK,
      "Node {node:hex} requested epoch {epoch} under key {key}, but has already registered epoch {lastEpoch}.",
      registrationLabels()),
  WRITER_CLONED(
      24,
      CoreError.WRITER_CLONED,
      "Another incarnation of node {node:hex} has already registered epoch {epoch} under key {key}.",
      registrationLabels()),
  ALREADY_BOOTSTRAPPED(
      40,
      CoreError.KEY_CONFLICT,
      "The cluster already has keys: {storage} for storage and {raft} for Raft.",
      "storage",
      "raft"),
  NOT_BOOTSTRAPPED(41, CoreError.NOT_BOOTSTRAPPED, "There is no key ring to change."),
  KEY_EMPTY(42, CoreError.KEY_CONFLICT, "Wrapped key {key} is empty.", "key"),
  KEY_ID_IN_USE(43, CoreError.KEY_CONFLICT, "Key id {key} is already in use.", "key"),
  KEY_BYTES_IN_USE(
      44,
      CoreError.KEY_CONFLICT,
      "Wrapped key {key} is identical to key {existing}.",
      "key",
      "existing"),
  KEY_RING_FULL(
      46,
      CoreError.KEY_RING_FULL,
      "The key ring already has the maximum of {limit} keys.",
      "limit"),
  KEY_RING_CHANGED(
      47,
      CoreError.KEY_RING_CHANGED,
      "The key ring changed during the rewrap: {rewrapped} keys were rewrapped, and it has {size}.",
      "rewrapped",
      "size"),
  REWRAP_DUPLICATE(48, CoreError.KEY_CONFLICT, "Two of the rewrapped keys are identical."),
  KEK_CHANGED(
      49, CoreError.KEY_REPLACED, "The cluster's KEK has changed since the request was prepared."),
  KEY_NOT_IN_RING(130, CoreError.KEY_UNKNOWN, "Key {key} is not in the key ring.", "key"),
  STORAGE_KEY_ACTIVE(131, CoreError.KEY_ACTIVE, "Key {key} is the active storage key.", "key"),
  RAFT_KEY_ACTIVE(132, CoreError.KEY_ACTIVE, "Key {key} is the active Raft key.", "key"),
  KEY_ALREADY_ROTATED(134, CoreError.KEY_REPLACED, "Key {key} is no longer active.", "key"),
  ROW_KEY_LENGTH(
      136,
      CoreError.WRITE_LIMIT_EXCEEDED,
      "The key of a row is {length} bytes long, but must have 1 to {limit}.",
      "length",
      "limit"),
  ROW_TOO_LARGE(
      137,
      CoreError.WRITE_LIMIT_EXCEEDED,
      "A row is {length} bytes long. The limit is {limit}.",
      "length",
      "limit"),
  CHANGES_TOO_LARGE(
      138,
      CoreError.WRITE_LIMIT_EXCEEDED,
      "The changes to the store exceed the limit of {rows} rows or {bytes} bytes.",
      "rows",
      "bytes"),
  READS_CHANGED(
      139, CoreError.TRANSACTION_CONFLICT, "Rows that the transaction read have changed.");

  private final int code;
  private final Sentinel sentinel;
  private final String template;
  private final ImmutableList<String> labels;

  /// @param template refers to a number as `{label}` or `{label:hex}`
  RefusalCode(int code, Sentinel sentinel, String template, String... labels) {
    this.code = code;
    this.sentinel = sentinel;
    this.template = template;
    this.labels = ImmutableList.copyOf(labels);
  }

  /// The labels of a denied registration, in the order in which `RegistrationResults` supplies the
  /// numbers.
  private static String[] registrationLabels() {
    return new String[] {"node", "key", "epoch", "owner", "lastEpoch"};
  }

  static RefusalCode ofCode(int code) {
    return Stream.of(values())
        .filter(it -> it.code == code)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("Unknown refusal code " + code + "."));
  }

  /// The number under which a refusal is stored.
  public int code() {
    return code;
  }

  int arity() {
    return labels.size();
  }

  public Sentinel sentinel() {
    return sentinel;
  }

  String message(List<Long> numbers) {
    String message = template;
    for (int i = 0; i < numbers.size(); i++) {
      String label = labels.get(i);
      message = message.replace("{" + label + "}", numbers.get(i).toString());
      message = message.replace("{" + label + ":hex}", "%016x".formatted(numbers.get(i)));
    }
    return message;
  }
}
