// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import com.google.common.collect.ImmutableSortedMap;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The properties of a token that never change.
 *
 * @param displayName a label for people. It never selects a policy
 * @param maxUses how many requests the token serves, or 0 for any number
 * @param login the role that issued it, if it came from a login method
 * @param creators the principals that may hold it because they created it, or a credential that it
 *     descends from. Empty before cluster version 3, and if it descends only from a login
 */
public record TokenSpec(
    Identity identity,
    Lifetime lifetime,
    long maxUses,
    String displayName,
    SortedMap<String, String> metadata,
    Optional<Login> login,
    List<String> creators) {

  /** The limit for the display name and the metadata together. */
  public static final int MAX_LABEL_BYTES = 2 << 10;

  private static final int MAX_CREATORS = 16;

  /**
   * A role of a login method. Disabling the method revokes its tokens.
   *
   * @param mountId tells the method from a later one at the same path
   */
  public record Login(String mountPath, long mountId, String role) {
    /** The principal of the role's logins, unless they are those of people. */
    public String principal() {
      return mountPath + role;
    }
  }

  public TokenSpec {
    metadata = ImmutableSortedMap.copyOf(metadata);
    creators = checkCreators(creators);
    checkArgument(maxUses >= 0, "The number of uses must not be negative.");
    long labelBytes = sizeOf(displayName);
    for (Map.Entry<String, String> entry : metadata.entrySet()) {
      labelBytes += sizeOf(entry.getKey()) + sizeOf(entry.getValue());
    }
    checkArgument(
        labelBytes <= MAX_LABEL_BYTES,
        "A token's display name and metadata must not exceed %s bytes.",
        MAX_LABEL_BYTES);
    checkArgument(
        login.isEmpty() || !identity.policies().contains(PolicyName.ROOT),
        "A login method cannot issue root tokens.");
  }

  public TokenSpec(
      Identity identity,
      Lifetime lifetime,
      long maxUses,
      String displayName,
      SortedMap<String, String> metadata,
      Optional<Login> login) {
    this(identity, lifetime, maxUses, displayName, metadata, login, List.of());
  }

  /** Returns an immutable copy. Too many are refused, because any that is dropped could hide. */
  public static List<String> checkCreators(List<String> creators) {
    checkArgument(
        creators.size() <= MAX_CREATORS,
        "A credential can descend from at most %s principals. Create it with a certificate, or after a person's login.",
        MAX_CREATORS);
    checkArgument(
        creators.stream().allMatch(name -> name.isEmpty() || Principal.isValidName(name)),
        "A creator must be a principal.");
    return List.copyOf(creators);
  }

  public TokenSpec createdBy(List<String> principals) {
    return new TokenSpec(identity, lifetime, maxUses, displayName, metadata, login, principals);
  }

  private static int sizeOf(String label) {
    return Short.BYTES + Utf8.encodedLength(label);
  }

  /** A token for a named principal, which cannot be renewed. */
  public static TokenSpec of(Identity identity, long ttl) {
    return new TokenSpec(
        identity,
        Lifetime.fixed(ttl),
        0,
        identity.name(),
        ImmutableSortedMap.of(),
        Optional.empty());
  }
}
