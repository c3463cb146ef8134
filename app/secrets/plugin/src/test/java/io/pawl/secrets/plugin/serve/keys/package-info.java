// SPDX-License-Identifier: Apache-2.0
/** Nonce uniqueness, key retirement, and the replacement and outage of the KEK. */
@NullMarked
package io.pawl.secrets.plugin.serve.keys;

import org.jspecify.annotations.NullMarked;
