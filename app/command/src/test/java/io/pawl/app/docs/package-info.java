// SPDX-License-Identifier: Apache-2.0
/// Runs the commands in the guides. See `docs/CONTRIBUTING.md`.
@NullMarked
package io.pawl.app.docs;

import org.jspecify.annotations.NullMarked;
