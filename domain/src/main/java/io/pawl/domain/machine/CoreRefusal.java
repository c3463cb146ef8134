// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode.Format;
import io.pawl.domain.machine.RefusalCode.Layout;

/** The refusals of the writer registry, the key ring, transactions and the write limits. */
public enum CoreRefusal implements RefusalCode {
  KEY_REPLACED(
      code(6).withNumbers("key", "active"),
      CoreError.KEY_REPLACED,
      "Encrypted under key {key}, but key {active} is active."),
  NO_ACTIVE_KEY(
      code(7).withNumbers("key"),
      CoreError.KEY_REPLACED,
      "Encrypted under key {key}, but no key is active."),
  WRITER_KEY_UNKNOWN(
      code(20).withNumbers("node", "key"),
      CoreError.KEY_UNKNOWN,
      "Node {node:hex} cannot register under key {key}, which is unknown, retired or from a backup."),
  WRITER_KEY_NOT_ADDED(
      code(21).withNumbers("node", "key"),
      CoreError.KEY_UNKNOWN,
      "Node {node:hex} cannot register under key {key}, which this command does not add."),
  SLOT_TAKEN(
      code(22).withNumbers("node", "key", "epoch", "owner", "lastEpoch"),
      CoreError.SLOT_TAKEN,
      "Node {node:hex} cannot register under key {key}: its slot belongs to node {owner:hex}."),
  EPOCH_ROLLBACK(
      code(23).withNumbers("node", "key", "epoch", "owner", "lastEpoch"),
      CoreError.EPOCH_ROLLBACK,
      "Node {node:hex} requested epoch {epoch} under key {key}, but has already registered epoch {lastEpoch}."),
  WRITER_CLONED(
      code(24).withNumbers("node", "key", "epoch", "owner", "lastEpoch"),
      CoreError.WRITER_CLONED,
      "Another incarnation of node {node:hex} has already registered epoch {epoch} under key {key}."),
  ALREADY_BOOTSTRAPPED(
      code(40).withNumbers("storage", "raft"),
      CoreError.KEY_CONFLICT,
      "The cluster already has keys: {storage} for storage and {raft} for Raft."),
  NOT_BOOTSTRAPPED(code(41), CoreError.NOT_BOOTSTRAPPED, "There is no key ring to change."),
  KEY_EMPTY(code(42).withNumbers("key"), CoreError.KEY_CONFLICT, "Wrapped key {key} is empty."),
  KEY_ID_IN_USE(
      code(43).withNumbers("key"), CoreError.KEY_CONFLICT, "Key id {key} is already in use."),
  KEY_BYTES_IN_USE(
      code(44).withNumbers("key", "existing"),
      CoreError.KEY_CONFLICT,
      "Wrapped key {key} is identical to key {existing}."),
  KEY_RING_FULL(
      code(46).withNumbers("limit"),
      CoreError.KEY_RING_FULL,
      "The key ring already has the maximum of {limit} keys."),
  KEY_RING_CHANGED(
      code(47).withNumbers("rewrapped", "size"),
      CoreError.KEY_RING_CHANGED,
      "The key ring changed during the rewrap: {rewrapped} keys were rewrapped, and it has {size}."),
  REWRAP_DUPLICATE(code(48), CoreError.KEY_CONFLICT, "Two of the rewrapped keys are identical."),
  KEK_CHANGED(
      code(49),
      CoreError.KEY_REPLACED,
      "The cluster's KEK has changed since the request was prepared."),
  KEY_NOT_IN_RING(
      code(130).withNumbers("key"), CoreError.KEY_UNKNOWN, "Key {key} is not in the key ring."),
  STORAGE_KEY_ACTIVE(
      code(131).withNumbers("key"), CoreError.KEY_ACTIVE, "Key {key} is the active storage key."),
  RAFT_KEY_ACTIVE(
      code(132).withNumbers("key"), CoreError.KEY_ACTIVE, "Key {key} is the active Raft key."),
  KEY_HAS_CIPHERTEXTS(
      code(133).withNumbers("key", "count"),
      CoreError.KEY_IN_USE,
      "Key {key} still encrypts {count} ciphertexts."),
  KEY_ALREADY_ROTATED(
      code(134).withNumbers("key"), CoreError.KEY_REPLACED, "Key {key} is no longer active."),
  ROW_KEY_LENGTH(
      code(136).withNumbers("length", "limit"),
      CoreError.WRITE_LIMIT_EXCEEDED,
      "The key of a row is {length} bytes long, but must have 1 to {limit}."),
  ROW_TOO_LARGE(
      code(137).withNumbers("length", "limit"),
      CoreError.WRITE_LIMIT_EXCEEDED,
      "A row is {length} bytes long. The limit is {limit}."),
  CHANGES_TOO_LARGE(
      code(138).withNumbers("rows", "bytes"),
      CoreError.WRITE_LIMIT_EXCEEDED,
      "The changes to the store exceed the limit of {rows} rows or {bytes} bytes."),
  READS_CHANGED(
      code(139), CoreError.TRANSACTION_CONFLICT, "Rows that the transaction read have changed.");

  private final Format format;

  CoreRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
