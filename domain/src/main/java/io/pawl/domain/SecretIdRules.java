// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.SecretId;
import io.pawl.domain.login.SecretIdChange;
import io.pawl.domain.login.SecretIdChange.StorageKey;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/** Applies changes to secret IDs. Only the log can decide which logins get the last uses of one. */
record SecretIdRules(State state, long revision) {
  StoredResult decide(SecretIdChange change) {
    if (change instanceof SecretIdChange.Create create) {
      return create(create.mountId(), create.role(), create.secretId());
    }
    if (change instanceof SecretIdChange.Redeem redeem) {
      return redeem(redeem.digest(), redeem.token());
    }

    SecretIdTable secretIds = state.secretIds();
    if (change instanceof SecretIdChange.Destroy destroy) {
      secretIds
          .group(destroy.mountId(), destroy.role())
          .ifPresent(group -> secretIds.remove(new StorageKey(group, destroy.digest())));
    } else {
      SecretIdChange.Sweep sweep = (SecretIdChange.Sweep) change;
      sweep.keys().stream().filter(key -> isObsolete(key, sweep.at())).forEach(secretIds::remove);
    }
    return new Done(revision, 0);
  }

  private StoredResult create(long mountId, RoleName role, SecretId secretId) {
    if (state.logins().role(mountId, role).isEmpty()) {
      return Refusal.of(RefusalCode.ROLE_UNKNOWN);
    }
    SecretIdTable secretIds = state.secretIds();
    long group = secretIds.group(mountId, role).orElse(revision);
    if (secretIds.stored(new StorageKey(group, secretId.digest())).isPresent()) {
      return Refusal.of(RefusalCode.SECRET_ID_EXISTS);
    }

    secretIds.putGroup(mountId, role, group);
    secretIds.put(group, secretId);
    return secretIds.bytesOf(group) > SecretIdTable.MAX_BYTES_PER_ROLE
        ? Refusal.of(RefusalCode.SECRET_IDS_FULL, SecretIdTable.MAX_BYTES_PER_ROLE)
        : new Done(revision, 0);
  }

  /** If the token is refused, the state machine discards the use as well. */
  private StoredResult redeem(Bytes digest, Token token) {
    TokenSpec.Login login = token.spec().login().orElseThrow();
    SecretIdTable secretIds = state.secretIds();
    Optional<StorageKey> key =
        RoleName.tryParse(login.role())
            .flatMap(role -> secretIds.group(login.mountId(), role))
            .map(group -> new StorageKey(group, digest));
    Optional<SecretId> valid =
        key.flatMap(secretIds::stored).filter(secretId -> secretId.isValidAt(token.createdAt()));
    if (valid.isEmpty()) {
      return Refusal.of(RefusalCode.SECRET_ID_INVALID);
    }

    Optional<SecretId> rest = valid.get().used();
    if (rest.isEmpty()) {
      secretIds.remove(key.get());
    } else if (!rest.equals(valid)) {
      secretIds.put(key.get().group(), rest.get());
    }
    return new TokenRules(state.tokens(), revision).create(token);
  }

  private boolean isObsolete(StorageKey key, long at) {
    return state.secretIds().isDropped(key.group())
        || state.secretIds().stored(key).filter(secretId -> !secretId.isValidAt(at)).isPresent();
  }
}
