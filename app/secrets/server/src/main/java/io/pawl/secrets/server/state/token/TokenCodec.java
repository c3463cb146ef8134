// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyCodec;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Encodes tokens, for both rows and {@link TokenChange} commands.
 *
 * <pre>
 * command   opcode u8 = 08 | version u8 = 2 | change
 * change    create 1  digest 32 | token
 *           renew 2   digest 32 | at_ms u64 | increment_ms u64
 *           use 3     digest 32 | at_ms u64
 *           revoke 4  digest 32
 *           sweep 5   at_ms u64 | digests
 * token     spec | has_parent u8 | [digest 32] | created_at_ms u64 | expires_at_ms u64 | uses u64
 * spec      principal | count u8 | policies | lifetime | max_uses u64 | display_name
 *           | count u16 | each: key | value | parts u8 | [login] | [groups] | [person] | [creators]
 * login     if parts has bit 0: mount_path | mount_id u64 | role
 * groups    if parts has bit 1, from cluster version 2: mount_id u64 | count u16 | aliases
 * person    if parts has bit 2, from cluster version 3, see {@link Person}
 * creators  if parts has bit 3, from cluster version 3: count u16 | principals
 * lifetime  ttl_ms u64 | max_ttl_ms u64 | explicit_max_ttl_ms u64 | period_ms u64 | renewable u8
 * strings   length u16 | UTF-8. Policies, keys and aliases are in ascending order
 * </pre>
 */
public final class TokenCodec {
  private static final int HAS_LOGIN = 1;
  private static final int HAS_GROUPS = 2;
  private static final int HAS_PERSON = 4;
  private static final int HAS_CREATORS = 8;

  private TokenCodec() {}

  public static Bytes readDigest(ByteReader in) {
    return in.bytes(Token.DIGEST_LENGTH, "digest");
  }

  /** Omits the digest, which is the key of the token's row. */
  public static ByteWriter write(ByteWriter out, Token token) {
    write(out, token.spec());
    out.optional(token.parent(), out::bytes);
    return out.u64(token.createdAt()).u64(token.expiresAt()).u64(token.uses());
  }

  public static Token readToken(Bytes digest, ByteReader in) {
    return new Token(
        digest,
        readSpec(in),
        in.optional("has_parent", TokenCodec::readDigest),
        in.u64("created_at_ms"),
        in.u64("expires_at_ms"),
        in.u64("uses"));
  }

  private static void write(ByteWriter out, TokenSpec spec) {
    write(out.string(spec.identity().name()), spec.identity().policies());
    write(out, spec.lifetime());
    out.u64(spec.maxUses()).string(spec.displayName()).strings(spec.metadata());
    Optional<Memberships> groups = spec.identity().memberships();
    Optional<Person> person = spec.identity().person();
    out.u8(
        (spec.login().isPresent() ? HAS_LOGIN : 0)
            | (groups.isPresent() ? HAS_GROUPS : 0)
            | (person.isPresent() ? HAS_PERSON : 0)
            | (spec.creators().isEmpty() ? 0 : HAS_CREATORS));
    spec.login().ifPresent(login -> write(out, login));
    groups.ifPresent(memberships -> memberships.writeTo(out));
    person.ifPresent(it -> it.writeTo(out));
    writeCreators(out, spec.creators());
  }

  /** Writes nothing if there are none, as before cluster version 3. */
  public static void writeCreators(ByteWriter out, List<String> creators) {
    if (!creators.isEmpty()) {
      out.stringList(creators);
    }
  }

  public static List<String> readCreators(ByteReader in) {
    List<String> creators = in.stringList("creators");
    in.require(!creators.isEmpty(), "The list of creators is empty.");
    return creators;
  }

  private static TokenSpec readSpec(ByteReader in) {
    String principal = in.string("principal");
    SortedSet<PolicyName> policies = readPolicies(in);
    Lifetime lifetime = readLifetime(in);
    long maxUses = in.u64("max_uses");
    String displayName = in.string("display_name");
    SortedMap<String, String> metadata = in.strings("metadata");
    int parts = in.u8("parts");
    in.require(parts < 2 * HAS_CREATORS, "Unknown parts %02x of a token.", parts);
    Optional<TokenSpec.Login> login =
        (parts & HAS_LOGIN) == 0 ? Optional.empty() : Optional.of(readLogin(in));
    Optional<Memberships> groups =
        (parts & HAS_GROUPS) == 0 ? Optional.empty() : Optional.of(Memberships.read(in));
    Optional<Person> person =
        (parts & HAS_PERSON) == 0 ? Optional.empty() : Optional.of(Person.read(in));
    List<String> creators = (parts & HAS_CREATORS) == 0 ? List.of() : readCreators(in);
    Identity identity = new Identity(principal, policies, groups, person);
    return new TokenSpec(identity, lifetime, maxUses, displayName, metadata, login, creators);
  }

  static ByteWriter write(ByteWriter out, TokenSpec.Login login) {
    return out.string(login.mountPath()).u64(login.mountId()).string(login.role());
  }

  static TokenSpec.Login readLogin(ByteReader in) {
    return new TokenSpec.Login(in.string("mount_path"), in.u64("mount_id"), in.string("role"));
  }

  public static void write(ByteWriter out, SortedSet<PolicyName> policies) {
    out.u8(policies.size());
    policies.forEach(policy -> out.string(policy.value()));
  }

  public static SortedSet<PolicyName> readPolicies(ByteReader in) {
    List<PolicyName> policies = in.list(in.u8("count"), PolicyCodec::readName);
    in.require(
        Comparators.isInStrictOrder(policies, Comparator.naturalOrder()),
        "The policies are not in ascending order.");
    return ImmutableSortedSet.copyOf(policies);
  }

  static void write(ByteWriter out, Lifetime lifetime) {
    out.u64(lifetime.ttl())
        .u64(lifetime.maxTtl())
        .u64(lifetime.explicitMaxTtl())
        .u64(lifetime.period())
        .flag(lifetime.renewable());
  }

  static Lifetime readLifetime(ByteReader in) {
    return new Lifetime(
        in.u64("ttl_ms"),
        in.u64("max_ttl_ms"),
        in.u64("explicit_max_ttl_ms"),
        in.u64("period_ms"),
        in.flag("renewable"));
  }
}
