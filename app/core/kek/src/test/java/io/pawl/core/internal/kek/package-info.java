// SPDX-License-Identifier: Apache-2.0

/// Tests file and PKCS#11 KEKs.
@NullMarked
package io.pawl.core.internal.kek;

import org.jspecify.annotations.NullMarked;
