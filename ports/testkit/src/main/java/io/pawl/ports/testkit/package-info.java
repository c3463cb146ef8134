// SPDX-License-Identifier: Apache-2.0
/**
 * Contract tests and fakes for implementers of a port. {@code docs/how-to/add-a-storage-engine.md}
 * shows how to use them.
 */
@NullMarked
package io.pawl.ports.testkit;

import org.jspecify.annotations.NullMarked;
