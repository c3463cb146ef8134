// SPDX-License-Identifier: Apache-2.0

/** Tests file and PKCS#11 KEKs. */
@NullMarked
package io.pawl.app.kek;

import org.jspecify.annotations.NullMarked;
