// SPDX-License-Identifier: Apache-2.0
/// Contract tests and fakes for the ports. Only [io.pawl.ports.testkit.StoreContract] and
/// [io.pawl.ports.testkit.KekContract] are API. `docs/guides/add-a-storage-engine.md` shows how to
/// use the former.
@Internal
@NullMarked
package io.pawl.ports.testkit;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
