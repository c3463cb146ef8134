// SPDX-License-Identifier: Apache-2.0
/**
 * Contract tests and fakes for the ports. Only {@link io.pawl.ports.testkit.StoreContract} and
 * {@link io.pawl.ports.testkit.KekContract} are API. {@code docs/guides/add-a-storage-engine.md}
 * shows how to use the former.
 */
@Internal
@NullMarked
package io.pawl.ports.testkit;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
