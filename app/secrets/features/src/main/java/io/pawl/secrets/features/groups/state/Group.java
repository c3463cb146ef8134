// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.TokenCodec;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Grants policies to those whom an identity provider reports as its members.
 *
 * <pre>
 * group     id | name | count u8 | policies | count u16 | each: key | value | has_alias u8 | [alias]
 * alias     id | name | mount_path | mount_id u64
 * strings   length u16 | UTF-8
 * </pre>
 *
 * @param alias as in Vault, a group has at most one. Without it, the group has no members
 */
public record Group(
    String id,
    String name,
    SortedSet<PolicyName> policies,
    SortedMap<String, String> metadata,
    Optional<Alias> alias) {
  /** Bounds the size of guards, which list the policies of all the caller's groups. */
  private static final int MAX_POLICIES = 32;

  private static final int MAX_NAME_BYTES = 256;
  private static final int MAX_METADATA_BYTES = 2 << 10;

  /** What one login method's identity provider calls a group. Case matters. */
  public record Alias(String id, String name, String mountPath, long mountId) {
    public Alias {
      requireName(name);
    }

    /** The login method, unless it has been disabled. */
    public Optional<Mount> mount(State state) {
      return MountTable.get(state, mountPath, mountId);
    }

    private static Alias read(ByteReader in) {
      return new Alias(
          in.string("id"), in.string("name"), in.string("mount_path"), in.u64("mount_id"));
    }
  }

  public Group {
    policies = ImmutableSortedSet.copyOf(policies);
    metadata = ImmutableSortedMap.copyOf(metadata);
    requireName(name);
    checkArgument(
        !name.contains("/") && !name.equals(".") && !name.equals(".."),
        "A group's name must be one segment of a path. Its alias may contain slashes.");

    checkArgument(
        policies.stream().noneMatch(PolicyName::isOwnedByPrincipal),
        "A group cannot grant a principal's own policy. Write a named policy instead.");
    checkArgument(
        policies.size() <= MAX_POLICIES, "A group can have at most %s policies.", MAX_POLICIES);
    checkArgument(
        Utf8.encodedLength(metadata.toString()) <= MAX_METADATA_BYTES,
        "A group's metadata must not exceed %s bytes.",
        MAX_METADATA_BYTES);
  }

  private static void requireName(String name) {
    checkArgument(
        !name.isEmpty()
            && Utf8.encodedLength(name) <= MAX_NAME_BYTES
            && CharMatcher.javaIsoControl().matchesNoneOf(name),
        "The name of a group or an alias must have 1 to %s bytes, and no control characters.",
        MAX_NAME_BYTES);
  }

  /** Whether its people are operators (ADR 0095). */
  public boolean grantsRoot() {
    return policies.contains(PolicyName.ROOT);
  }

  public Group with(Alias replacement) {
    return new Group(id, name, policies, metadata, Optional.of(replacement));
  }

  public Group withoutAlias() {
    return new Group(id, name, policies, metadata, Optional.empty());
  }

  ByteWriter writeTo(ByteWriter out) {
    TokenCodec.write(out.string(id).string(name), policies);
    return out.strings(metadata)
        .optional(
            alias,
            it -> out.string(it.id()).string(it.name()).string(it.mountPath()).u64(it.mountId()));
  }

  static Group read(ByteReader in) {
    return new Group(
        in.string("id"),
        in.string("name"),
        TokenCodec.readPolicies(in),
        in.strings("metadata"),
        in.optional("has_alias", Alias::read));
  }
}
