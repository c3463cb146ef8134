// SPDX-License-Identifier: Apache-2.0
/// Reads the documentation, for the tests of every module that check it against the code.
@NullMarked
package io.pawl.domain.markdown;

import org.jspecify.annotations.NullMarked;
