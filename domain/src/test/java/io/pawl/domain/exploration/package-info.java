// SPDX-License-Identifier: Apache-2.0

/// Model checks the registration protocol, both in Java against the production code and with TLC.
/// See `docs/design/tla/README.md`.
@NullMarked
package io.pawl.domain.exploration;

import org.jspecify.annotations.NullMarked;
