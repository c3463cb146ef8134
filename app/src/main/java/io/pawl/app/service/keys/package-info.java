// SPDX-License-Identifier: Apache-2.0
/** The use cases for keys and the writer registry, and this member's unwrapped keys. */
@NullMarked
package io.pawl.app.service.keys;

import org.jspecify.annotations.NullMarked;
