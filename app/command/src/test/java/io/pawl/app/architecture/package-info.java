// SPDX-License-Identifier: Apache-2.0
/// The architecture rules of the command.
@NullMarked
package io.pawl.app.architecture;

import org.jspecify.annotations.NullMarked;
