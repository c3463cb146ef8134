// SPDX-License-Identifier: Apache-2.0
/** The port of the key encryption key, which is kept outside the cluster. */
@NullMarked
package io.pawl.ports.kek;

import org.jspecify.annotations.NullMarked;
