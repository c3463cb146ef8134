// SPDX-License-Identifier: Apache-2.0
/// The architecture rules of the command and the operator's client.
@NullMarked
package io.pawl.app.architecture;

import org.jspecify.annotations.NullMarked;
