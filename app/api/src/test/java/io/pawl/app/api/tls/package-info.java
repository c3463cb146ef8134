// SPDX-License-Identifier: Apache-2.0
/** Tests certificate loading and validation. */
@NullMarked
package io.pawl.app.api.tls;

import org.jspecify.annotations.NullMarked;
