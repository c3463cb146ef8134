// SPDX-License-Identifier: Apache-2.0
/// Encrypts under registered epochs, and takes each key from its generation to its retirement.
@NullMarked
package io.pawl.core.internal.replica.keys;

import org.jspecify.annotations.NullMarked;
