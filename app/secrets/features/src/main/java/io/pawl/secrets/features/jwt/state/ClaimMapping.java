// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.login.state.RoleName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a role copies from the claims into a token.
 *
 * <pre>
 * mapping   groups_claim | count u16 | each: claim | metadata_key
 * </pre>
 *
 * @param groupsClaim lists the user's groups; may be empty for none
 * @param metadataKeys by claim. Metadata labels the token, and grants nothing
 */
public record ClaimMapping(String groupsClaim, SortedMap<String, String> metadataKeys) {
  public static final ClaimMapping NONE = new ClaimMapping("", ImmutableSortedMap.of());

  private static final String ROLE = "role";

  public ClaimMapping {
    metadataKeys = ImmutableSortedMap.copyOf(metadataKeys);
    checkArgument(
        !metadataKeys.containsValue(ROLE)
            && ImmutableSet.copyOf(metadataKeys.values()).size() == metadataKeys.size(),
        "claim_mappings must map each claim to a different key, and none to role.");
  }

  /** Rejects a missing or malformed groups claim, which could hide a group that denies access. */
  public Optional<String> violation(Claims claims) {
    return groupsClaim.isEmpty()
            || claims.get(groupsClaim).filter(ClaimMapping::isNames).isPresent()
        ? Optional.empty()
        : Optional.of(
            "The groups_claim %s is missing, or is not a list of names. Check that the user is in a group, and that the provider sends this claim."
                .formatted(groupsClaim));
  }

  private static boolean isNames(Object claim) {
    return claim instanceof List<?> list
        ? list.stream().allMatch(it -> it instanceof String || it instanceof Number)
        : claim instanceof String;
  }

  /** Whether every claim that the mapping names is present. */
  public boolean findsAllIn(Claims claims) {
    return (groupsClaim.isEmpty() || claims.has(groupsClaim))
        && metadataKeys.keySet().stream().allMatch(claims::has);
  }

  public List<String> groups(Claims claims) {
    return groupsClaim.isEmpty() ? List.of() : claims.values(groupsClaim);
  }

  public SortedMap<String, String> metadata(RoleName role, Claims claims) {
    SortedMap<String, String> metadata = new TreeMap<>(Map.of(ROLE, role.value()));
    metadataKeys.forEach(
        (claim, key) -> {
          if (claims.has(claim)) {
            metadata.put(key, String.join(",", claims.values(claim)));
          }
        });
    return metadata;
  }

  public static ClaimMapping read(ByteReader in) {
    return new ClaimMapping(in.string("groups_claim"), in.strings("claim_mappings"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.string(groupsClaim).strings(metadataKeys);
  }
}
