// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import io.pawl.domain.machine.State;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A slice that stores credentials other than tokens, which outlast a denial of their creator. */
public interface CredentialOwner {
  /** Describes the valid ones whose creators pass a test. May scan the store. */
  Stream<String> createdBy(State state, Predicate<List<String>> creators, long now);
}
