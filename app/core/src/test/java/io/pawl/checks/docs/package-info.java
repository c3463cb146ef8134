// SPDX-License-Identifier: Apache-2.0
/// Checks the documentation. See `docs/CONTRIBUTING.md`.
@NullMarked
package io.pawl.checks.docs;

import org.jspecify.annotations.NullMarked;
