// SPDX-License-Identifier: Apache-2.0
/// Checks Pawl's declared API, and builds its Javadoc. Start with `ApiTest`.
@NullMarked
package io.pawl.checks;

import org.jspecify.annotations.NullMarked;
