// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.Arrays;
import java.util.Optional;

/**
 * A named error, with a description and a remedy. The names appear in responses, logs and
 * documentation, and never change.
 */
public enum Sentinel {
  SLOT_TAKEN(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "Another node owns this writer slot under this key.",
      "Register under a fallback name, for example alpha#1 instead of alpha. Members do this"
          + " automatically."),
  WRITER_CLONED(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "Another process with the same node name has already registered this epoch.",
      "Register the next free epoch. This usually follows a restored disk, a cloned machine, or two"
          + " processes sharing a name."),
  EPOCH_ROLLBACK(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "The epoch is lower than the latest one that this node registered under this key.",
      "Register the next free epoch. This usually follows a disk restore."),
  KEY_ID_RESERVED(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "Key id 0 is reserved.",
      "Use an id that `pawl keys` lists."),
  NODE_ID_RESERVED(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "Node id 0 is reserved.",
      "Derive the id from the node's name, which never yields 0."),
  EPOCH_EXHAUSTED(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "This node has used all of its epochs under this key.",
      "The leader rotates such a key. If it has not, its server log says why."),
  OVERLOADED(
      Kind.OVERLOADED, "The node is overloaded.", "The request had no effect. Retry shortly."),
  CLIENT_DISCONNECTED(
      Kind.ENVIRONMENT,
      "The client disconnected before its request was served.",
      "The request had no effect. If the client timed out, raise its timeout."),
  NO_LEADER(
      Kind.NO_QUORUM,
      ExitClass.NO_QUORUM,
      "No leader is reachable.",
      "The request had no effect. Check with `pawl members` that a majority is up, then retry."),
  OUTCOME_UNKNOWN(
      Kind.UNRESOLVED,
      ExitClass.UNKNOWN_OUTCOME,
      "The response was lost.",
      "The change may or may not have been committed. Retry with the same idempotency key, or check"
          + " first whether it took effect."),
  REQUEST_FORGOTTEN(
      Kind.NOT_ADMITTED,
      ExitClass.UNKNOWN_OUTCOME,
      "The cluster no longer retains the result for this idempotency key.",
      "Check whether the change took effect. If it did not, retry with a new key."),
  TLS_REQUIRED(
      Kind.ENVIRONMENT,
      "Connections over a network require TLS on both sides.",
      "Use https addresses, and configure TLS on the client and the node. `pawl certs`"
          + " generates test certificates."),
  CERTIFICATE_UNUSABLE(
      Kind.ENVIRONMENT,
      "A certificate, private key or CA file is unusable.",
      "Fix the file. It must be in PEM format, and a private key must be unencrypted."),
  NOT_AUTHENTICATED(
      Kind.UNAUTHENTICATED,
      "The client or the node could not be authenticated.",
      "Send a token, or use valid certificates from the same CA with the principal as the common"
          + " name. Inspect one with `openssl x509 -noout -subject -issuer -dates -in FILE`."),
  NOT_PERMITTED(
      Kind.FORBIDDEN,
      "Permission denied.",
      "An operator can find the cause with `pawl access explain`, and change the policies."),
  AUTHORIZATION_STALE(
      Kind.STALE,
      "The credential or the access rules changed while the request was in flight. It had no"
          + " effect.",
      "Retry the request."),
  TOKEN_UNKNOWN(
      Kind.UNAUTHENTICATED,
      "The token is invalid, expired or revoked.",
      "Log in again, or ask an operator to run `pawl token create`."),
  BACKUP_UNKNOWN(
      Kind.NOT_FOUND,
      "This member holds no such backup.",
      "Take a new backup, and only one at a time on each member."),
  TOKEN_NOT_FOUND(
      Kind.NOT_FOUND, "There is no such token.", "List token ids with `pawl token list`."),
  ORIGIN_REFUSED(
      Kind.FORBIDDEN,
      "The request appears to be a cross-site request from a browser.",
      "Address the node as localhost, by its IP address or by its advertised host, and do not send"
          + " a cross-origin Origin header."),
  RULE_UNKNOWN(
      Kind.NOT_FOUND, "There is no such access rule.", "List the rules with `pawl access`."),
  POLICY_UNKNOWN(
      Kind.NOT_FOUND, "There is no such policy.", "List the policies with `pawl policy list`."),
  POLICIES_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for policies.",
      "Delete policies that are no longer used."),
  TOKENS_FULL(
      Kind.CONFLICT,
      "The principal has reached its limit for tokens.",
      "Reuse tokens instead of logging in for every request, revoke unused ones, or shorten their TTL."),
  TOKEN_NOT_RENEWABLE(
      Kind.INVALID, "The token cannot be renewed.", "Log in again, or create a new token."),
  MOUNT_UNKNOWN(
      Kind.NOT_FOUND,
      "There is no such mount.",
      "List the mounts with `pawl mount list` or `pawl auth list`."),
  MOUNT_CONFLICT(Kind.CONFLICT, "The mount path is in use.", "Choose another path."),
  MOUNTS_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for mounts.",
      "Remove mounts that are no longer used."),
  TRANSIT_KEY_UNKNOWN(
      Kind.NOT_FOUND,
      "The transit mount has no such key.",
      "Create it with `pawl transit create NAME`."),
  TRANSIT_KEYS_FULL(
      Kind.CONFLICT,
      "The transit mount has reached its limit for keys.",
      "Trim old versions, delete unused keys, or use another mount."),
  LOGIN_METHOD_UNKNOWN(
      Kind.FORBIDDEN,
      "No login method is enabled at this path.",
      "Check the path. An operator can list the methods with `pawl auth list`, and add one with `pawl auth add`."),
  LOGIN_FAILED(
      Kind.INVALID,
      "The login method did not accept the credential.",
      "If this persists, ask an operator to check the role and the login method."),
  LOGIN_DENIED(
      Kind.FORBIDDEN,
      "Kubernetes or the role did not accept the service account token.",
      "Check the token's account, audience and expiry. Without a reviewer token, the account needs the cluster role system:auth-delegator."),
  LOGIN_RATE_LIMITED(
      Kind.RATE_LIMITED,
      "Too many logins have failed.",
      "Fix the client's credential, and wait a second before retrying."),
  ROLE_UNKNOWN(
      Kind.NOT_FOUND,
      "The login method has no such role or configuration.",
      "List the roles with `pawl role list METHOD`."),
  ROLES_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for roles.",
      "Delete roles that are no longer used."),
  GROUP_UNKNOWN(Kind.NOT_FOUND, "There is no such group or group alias.", "Run `pawl group list`."),
  GROUPS_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for groups.",
      "Delete groups that are no longer used."),
  SECRET_ID_UNKNOWN(
      Kind.NOT_FOUND,
      "The role has no such secret ID.",
      "List the accessors with `pawl api list auth/METHOD/role/NAME/secret-id`."),
  SECRET_IDS_FULL(
      Kind.CONFLICT,
      "The role has reached its limit for secret IDs.",
      "Destroy unused secret IDs, or give the role a secret_id_ttl."),
  PROVIDER_UNAVAILABLE(
      Kind.DEPENDENCY_FAILED,
      "The identity provider of a login method could not be consulted.",
      "Retry. If this persists, check that every member can reach the provider, and the method's settings in `pawl auth config`."),
  MOUNT_CHANGED(
      Kind.STALE,
      "A mount changed while the request was in flight. It had no effect.",
      "Retry the request."),
  AUDIT_FAILED(
      Kind.NOT_SERVING,
      "The audit log cannot be written.",
      "Use another member: this one only revokes access until it can write its audit log."
          + " Check that file and the free space on its disk."),
  CLOCK_UNTRUSTED(
      Kind.NOT_SERVING,
      "The member's clock may be wrong.",
      "Use another member, and synchronize this one's clock. It recovers once a majority agrees with"
          + " it. The only member of a cluster accepts a new time after 30 seconds."),
  REQUEST_MALFORMED(
      Kind.NOT_FOUND,
      ExitClass.INTEGRITY,
      "The node does not support this request.",
      "Check the request path, and that the client and server versions match."),
  METHOD_UNKNOWN(
      Kind.UNSUPPORTED,
      ExitClass.INTEGRITY,
      "The path does not support this HTTP method.",
      "Use a supported method."),
  SENTINEL_UNKNOWN(
      Kind.ENVIRONMENT,
      "A newer member reported an error that this version does not know.",
      "Upgrade this client or node to the version of the cluster."),
  INPUT_MALFORMED(
      Kind.INVALID, ExitClass.INTEGRITY, "The input is invalid.", "Correct the input and retry."),
  FILE_UNREADABLE(
      Kind.ENVIRONMENT,
      ExitClass.USAGE,
      "A file or directory could not be read.",
      "Check the path, its permissions and the disk, then retry."),
  FILE_EXISTS(
      Kind.CONFLICT,
      ExitClass.USAGE,
      "The output file already exists.",
      "Choose another name, or delete the file first."),
  IMPORT_INTERRUPTED(
      Kind.ENVIRONMENT,
      ExitClass.UNKNOWN_OUTCOME,
      "The import stopped, because Vault or Pawl could not serve a request.",
      "Check that both are reachable and that Vault is unsealed. Then run `pawl import vault`"
          + " again, which resumes where it stopped."),
  OUTPUT_FAILED(
      Kind.ENVIRONMENT,
      ExitClass.UNKNOWN_OUTCOME,
      "The command's output could not be written completely.",
      "Free up disk space or redirect the output. The command's changes remain in effect, so check"
          + " `pawl keys` before you retry a rotation."),

  ENTRY_MALFORMED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "A log entry is malformed.",
      "Check that all nodes run the same version. If they do, keep the data directories and"
          + " report a bug."),
  ENTRY_VERSION_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "A log entry has an unsupported format version.",
      "Run the version of Pawl that wrote the entry, or a newer one, on every node."),
  ENTRY_OPCODE_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "A log entry contains an unknown command.",
      "Run the version of Pawl that wrote the entry, or a newer one, on every node."),
  ENTRY_SUBTAG_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "A log entry contains an unknown kind of key change.",
      "Run the version of Pawl that wrote the entry, or a newer one, on every node."),

  LOG_FAILED(
      Kind.ENVIRONMENT,
      ExitClass.DISK,
      "The replicated log could not be read or written.",
      "Check the disk, its free space and the file permissions, then restart the node."),
  VOTE_LOST(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "This member has lost its Raft term and vote, so it could vote twice in an election.",
      "The member rejoins its cluster automatically. If a majority is affected, run `pawl"
          + " recover`."),
  LOG_DAMAGED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The Raft log is corrupt.",
      "The member rejoins its cluster automatically. If it is the only member, restore a"
          + " backup, or salvage what is readable with `pawl recover --force`."),
  LOG_ENTRY_TOO_LARGE(
      Kind.CONFLICT,
      "The encrypted entry would exceed Ratis' size limit.",
      "Split the change into smaller requests."),
  LOG_ENTRY_ALTERED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "An encrypted log entry was modified, corrupted or moved.",
      "The member rejoins its cluster automatically. If it is the only member, restore a backup."),
  LOG_ENTRY_PLAIN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The log contains an entry that is neither encrypted nor authenticated.",
      "The member rejoins its cluster automatically. If it is the only member, restore a backup."),
  HISTORY_DIVERGED(
      Kind.CORRUPT,
      ExitClass.HALTED,
      "This member's state differs from the others' after applying the same entries.",
      "Keep its data directory for analysis, and start the node with an empty one."),
  NOT_INITIALIZED(
      Kind.NOT_SERVING,
      ExitClass.NO_QUORUM,
      "This node does not belong to a cluster yet.",
      "A node that was given members to join does so by itself. Only if there is no cluster"
          + " yet, run `pawl init` on one node."),
  ALREADY_INITIALIZED(
      Kind.CONFLICT,
      "The cluster is already initialized.",
      "To create another cluster, start a node with an empty data directory and no members"
          + " to join."),
  ALREADY_RECOVERED(
      Kind.CONFLICT,
      "Another node has already recovered this cluster.",
      "Use the recovered cluster. A second recovery would cause a split brain, so it cannot"
          + " be forced."),
  RECOVERY_REFUSED(
      Kind.CONFLICT,
      "The cluster has a leader or can elect one, so recovery could cause a split brain.",
      "Wait for the election, and check that the running members can reach each other's"
          + " Raft addresses. To recover anyway, stop the other members first."),
  RECOVERY_UNSAFE(
      Kind.CONFLICT,
      "Recovering from this node could lose acknowledged writes.",
      "Start every node that still has its data, and recover from the one that `pawl"
          + " recover` names. A forced recovery accepts the loss. Never force one after an interrupted restore."),
  MEMBERS_CHANGING(
      Kind.UNRESOLVED,
      ExitClass.NO_QUORUM,
      "A membership change is in progress.",
      "Wait for it to finish. `pawl members` shows the result."),
  MEMBERS_MISSING(
      Kind.CONFLICT,
      ExitClass.NO_QUORUM,
      "Too few members are reachable for a membership change, which could cost the cluster its"
          + " quorum.",
      "Start the unreachable members. A joining node then continues automatically."),
  MEMBER_UNKNOWN(
      Kind.NOT_FOUND, "There is no such member.", "List the members with `pawl members`."),
  MEMBER_REMOVED(
      Kind.CONFLICT,
      ExitClass.HALTED,
      "This node has been removed from the cluster or replaced.",
      "Check with `pawl members` that the removal was intended. If it was not, keep this data"
          + " directory, which may be the only good copy. If it was, the node can rejoin with an"
          + " empty one."),
  MEMBER_SUSPENDED(
      Kind.NOT_SERVING,
      ExitClass.NO_QUORUM,
      "This member has stopped serving, because its data is damaged, is a copy, or was replaced by a restore.",
      "Send requests to another member. `pawl members` shows the state of each."),
  RESTORE_IN_PROGRESS(
      Kind.NOT_SERVING,
      ExitClass.NO_QUORUM,
      "A restore is replacing the cluster's state.",
      "Retry. If this persists, see the log of the member that runs the restore. If it cannot run with its original data and address, empty all data directories and run `pawl init --from`."),
  RESTORE_INTERRUPTED(
      Kind.CONFLICT,
      "The restore was interrupted before it changed anything.",
      "Run `pawl restore` again, against one member rather than a load balancer."),
  RELEASE_TOO_OLD(
      Kind.CONFLICT,
      "This release of Pawl is too old for the cluster version.",
      "Install a release that supports that cluster version. It cannot be lowered."),
  UPGRADE_BLOCKED(
      Kind.CONFLICT,
      "Not every member is known to support the new cluster version, so it was not raised.",
      "Upgrade, start or remove those members, then run `pawl upgrade` again."),
  UPGRADE_REQUIRED(
      Kind.NOT_ADMITTED,
      "The feature is newer than the cluster version.",
      "Install the new release on every member, then run `pawl upgrade`."),
  MEMBER_LOST_DATA(
      Kind.CORRUPT,
      ExitClass.HALTED,
      "This member's log lacks entries that it has acknowledged.",
      "The member rejoins its cluster automatically. This usually follows a disk restore or"
          + " a snapshot rollback."),
  NAME_IN_USE(
      Kind.CONFLICT,
      "A running member already has this name.",
      "Choose another name. To replace that member, stop it first."),
  INTERNAL_ERROR(
      Kind.BUG,
      ExitClass.BUG,
      "Internal error.",
      "This is a bug in Pawl. Please report it with the surrounding lines of the server log."),

  REGISTRY_KEY_MALFORMED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "A writer registry key in the store is malformed.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),
  REGISTRY_ROW_MALFORMED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "A writer registry row in the store is malformed.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),

  SNAPSHOT_MALFORMED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The snapshot or backup is incomplete, corrupt or has been tampered with.",
      "Take the backup again, or get another copy of it. A Pawl member replaces its own snapshot"
          + " automatically."),
  SNAPSHOT_VERSION_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The snapshot has an unsupported format version.",
      "Use the version of Pawl that wrote it, or a newer one."),
  SNAPSHOT_FOREIGN(
      Kind.CONFLICT, "The snapshot belongs to another cluster.", "Use a snapshot of this cluster."),
  SNAPSHOT_EMPTY(
      Kind.CONFLICT,
      "The member has not applied any entries, so there is nothing to snapshot.",
      "Wait until `pawl members` shows an applied entry, then retry."),

  STORE_UNSUPPORTED(
      Kind.ENVIRONMENT,
      "The storage engine is unavailable, or cannot read files written by another version.",
      "Select an available engine with --store, which rebuilds the store, or run the version that"
          + " wrote it."),
  STORE_NOT_CONVERTIBLE(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The store is from Pawl 1.1 or earlier, and has writes that the snapshot and the log have lost.",
      "Start the node with Pawl 1.1, run `pawl recover --force` if it asks for that, and upgrade again."),
  STORE_LOCKED(
      Kind.CONFLICT,
      "Another process is using this data directory.",
      "Stop the other process, or choose another data directory."),
  STORE_CLOSED(
      Kind.STORE_FAILED,
      ExitClass.BUG,
      "The store is closed.",
      "Retry on another member, or after the node has restarted."),
  STORE_UNAVAILABLE(
      Kind.STORE_FAILED,
      ExitClass.DISK,
      "The store could not be read or written.",
      "Check the disk, its free space and the file permissions, then restart the node."),
  STORE_CORRUPTED(
      Kind.STORE_FAILED,
      ExitClass.INTEGRITY,
      "The store is corrupt.",
      "Retry on another member. This one repairs itself from its snapshot and log, or from"
          + " the other members. If it happens again, check its disk."),
  STATE_MISMATCH(
      Kind.CONFLICT,
      "The data directory belongs to another node or cluster.",
      "Give each node its own data directory. To join another cluster, start the node with"
          + " an empty one."),
  FILESYSTEM_UNSUPPORTED(
      Kind.ENVIRONMENT,
      "The data directory's file system cannot write, sync and rename files durably.",
      "Put the data directory on a local file system."),
  SYMLINK_FOUND(
      Kind.ENVIRONMENT,
      "A symbolic link has replaced one of Pawl's files in the data directory.",
      "Pawl creates no links, so find out who did. Put the file back, or start the node with an"
          + " empty data directory."),
  ADDRESS_UNAVAILABLE(
      Kind.ENVIRONMENT,
      "The node cannot listen on its address.",
      "Stop the process that is using the port, or choose another port."),

  VALUE_UNKNOWN(
      Kind.NOT_FOUND, "There is no value with this name.", "List the names with `pawl list`."),
  NOT_IN_BACKUP(
      Kind.NOT_FOUND,
      "The backup has no such mount, value or version.",
      "List the backup's contents with `pawl backup list`, or try another backup."),
  FIELD_UNKNOWN(
      Kind.NOT_FOUND,
      "The value has no such field.",
      "Print the whole value with `pawl get NAME`."),
  CONDITION_REQUIRED(
      Kind.PRECONDITION_REQUIRED,
      "The value only accepts conditional writes.",
      "Name the version to replace. Over HTTP, use `If-Match`, `If-None-Match: *` or `cas`."),
  VERSION_MISMATCH(
      Kind.PRECONDITION_FAILED,
      "The value is not at the expected version.",
      "Read it again and retry."),
  VERSION_UNKNOWN(
      Kind.NOT_FOUND,
      "The value has no such version.",
      "List its versions with `pawl history`. Only the last ten are retained."),
  KEY_REPLACED(
      Kind.STALE,
      "The key was rotated while the request was in flight. The request had no effect.",
      "Retry the request."),
  VALUE_TOO_LARGE(
      Kind.REQUEST_TOO_LARGE,
      "The value is too large.",
      "Keep values within 1 MiB. `pawl encrypt` encrypts files of any size."),
  DIRECTORY_TOO_LARGE(
      Kind.RESULT_TOO_LARGE,
      "The directory is too large to list in one response.",
      "Use `pawl list`, `pawl token list` or the native API, which are paginated."),
  DISK_SPACE_LOW(
      Kind.NO_SPACE,
      "A member is low on disk space.",
      "Free up disk space on that member, or delete values with their history and then run"
          + " `pawl snapshot` on each member."),
  NAME_MALFORMED(
      Kind.INVALID,
      "The name is invalid.",
      "Use 1 to 512 bytes of UTF-8 without control characters, such as app/db/password."),
  CHANGES_FORGOTTEN(
      Kind.GONE,
      "The changes since this revision have been compacted.",
      "Read the current values, then watch again from the current revision."),
  STORED_VALUE_MALFORMED(
      Kind.STORE_FAILED,
      ExitClass.INTEGRITY,
      "A row in the store is malformed or missing.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),

  KEY_UNKNOWN(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "The cluster has no key with this id.",
      "Use an id that `pawl keys` lists. Data that another cluster encrypted must be decrypted"
          + " there."),
  KEY_CONFLICT(
      Kind.CONFLICT,
      "Another key has the same id or key material.",
      "Generate a new key with a new id. Key ids are never reused."),
  KEY_SIZE(
      Kind.CONFLICT,
      "A key has the wrong size.",
      "Let the cluster generate its keys. A DEK is 32 bytes long, and a wrapped DEK 1 to 4096."),
  KEY_ACTIVE(Kind.CONFLICT, "An active key cannot be retired.", "Retire it after the rotation."),
  KEY_IN_USE(
      Kind.CONFLICT,
      "Stored values or transit keys are still encrypted under the key.",
      "Retry when `pawl keys` shows no ciphertexts under it. If the count stops falling, the"
          + " leader's server log says why."),
  KEY_IN_LOG(
      Kind.CONFLICT,
      "A member's log may still need the key.",
      "Start or remove any member that `pawl members` shows as down, run `pawl compact`, and retry."),
  KEY_RING_FULL(
      Kind.CONFLICT,
      "The key ring has reached the maximum number of keys.",
      "Retire old keys with `pawl keys retire`."),
  KEY_RING_CHANGED(
      Kind.CONFLICT,
      "A key was added or retired during the KEK replacement. The request had no effect.",
      "Run `pawl kek replace` again."),
  KEY_RING_MALFORMED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The stored key ring is malformed.",
      "This points to a bug, faulty memory or tampering rather than a bad disk. Keep the data"
          + " directory and report it. If other members are healthy, replace this one."),
  KEY_RING_VERSION_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The stored key ring has an unsupported format version.",
      "Run the version of Pawl that wrote it, or a newer one."),
  ALREADY_BOOTSTRAPPED(
      Kind.CONFLICT,
      "The cluster already has its initial keys.",
      "No action is needed. To generate a new key, run `pawl rotate --purpose storage`."),
  NOT_BOOTSTRAPPED(
      Kind.CONFLICT,
      "The cluster has no keys yet.",
      "The first leader generates them. Check with `pawl members` that there is a leader, then"
          + " retry."),
  MEMBERS_NOT_READY(
      Kind.CONFLICT,
      "Not every member has the new KEK. The request had no effect.",
      "Start all members with the new KEK, then retry."),
  COMPACTION_INCOMPLETE(
      Kind.CONFLICT,
      "Some members have not compacted their logs, so they may still hold old keys.",
      "Start or repair those members, then run the command again. Keep an old KEK until it"
          + " succeeds."),
  KEK_REQUIRED(
      Kind.ENVIRONMENT,
      ExitClass.KEK,
      "A key encryption key (KEK) is required.",
      "Pass the cluster's KEK with --kek."),
  KEK_INSECURE(
      Kind.ENVIRONMENT,
      ExitClass.KEK,
      "Other users could read or replace the KEK or its PIN.",
      "A KEK or PIN file must be a regular file with mode 0600 or stricter, or 0640 if root owns"
          + " it. A PKCS#11 key must be sensitive and not extractable. A key service must support"
          + " associated data."),
  KEK_MALFORMED(
      Kind.ENVIRONMENT,
      ExitClass.KEK,
      "The KEK is not exactly 32 raw bytes.",
      "Use a file created by `pawl kek generate`, without a trailing newline."),
  KEK_EXISTS(
      Kind.CONFLICT,
      ExitClass.KEK,
      "The KEK file already exists.",
      "Choose another file name. Overwriting a KEK would destroy every key that it has wrapped."),
  KEK_MISMATCH(
      Kind.DEPENDENCY_FAILED,
      ExitClass.KEK,
      "The KEK cannot unwrap this cluster's keys.",
      "Use the KEK that wrapped the keys. While replacing a KEK, pass both: --kek NEW"
          + " --old-kek OLD."),
  KEK_UNAVAILABLE(
      Kind.DEPENDENCY_FAILED,
      ExitClass.KEK,
      "The KEK file, PKCS#11 token or key service is unavailable.",
      "Check the KEK's file, device or service, and the PIN or token for it. A running node"
          + " retries automatically; rerun any other command."),
  WRITE_COUNT_EXHAUSTED(
      Kind.CONFLICT,
      ExitClass.REGISTRATION_REFUSED,
      "The epoch has run out of nonces.",
      "Restart the process, which registers the next epoch."),
  NONCE_SIZE(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The nonce is not 12 bytes long.",
      "Use the nonce from an envelope."),
  NONCE_REPEATED(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "Different plaintexts were encrypted with the same key, salt and nonce.",
      "Restart every process that encrypts, rotate the key, and treat these values as compromised."
          + " If one of them fails to decrypt, the cause is corruption instead."),
  ENVELOPE_SHORT(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The ciphertext is truncated.",
      "Supply the complete envelope."),
  ENVELOPE_VERSION_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The ciphertext has an unsupported format version.",
      "Check that Pawl encrypted it, and decrypt it with the same version or a newer one."),
  ENVELOPE_FLAG_UNKNOWN(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The ciphertext has an unsupported flag.",
      "Decrypt it with the version of Pawl that encrypted it, or a newer one."),
  INTEGRITY(
      Kind.CORRUPT,
      ExitClass.INTEGRITY,
      "The ciphertext failed authentication.",
      "Use the context that it was encrypted with. If the context is correct, the ciphertext was"
          + " modified or corrupted.");

  private static final ImmutableMap<String, Sentinel> BY_NAME =
      Maps.uniqueIndex(Arrays.asList(values()), Sentinel::name);

  private final Kind kind;
  private final ExitClass exitClass;
  private final String description;
  private final String remedy;

  Sentinel(Kind kind, String description, String remedy) {
    this(kind, ExitClass.REFUSED, description, remedy);
  }

  Sentinel(Kind kind, ExitClass exitClass, String description, String remedy) {
    this.kind = kind;
    this.exitClass = exitClass;
    this.description = description;
    this.remedy = remedy;
  }

  /** Looks up a sentinel by name. */
  public static Optional<Sentinel> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  public Kind kind() {
    return kind;
  }

  public ExitClass exitClass() {
    return exitClass;
  }

  public String description() {
    return description;
  }

  public String remedy() {
    return remedy;
  }
}
