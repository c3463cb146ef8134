// SPDX-License-Identifier: Apache-2.0
/** Encryption as a service: Vault's transit engine, with nonces from the writer registry. */
@NullMarked
package io.pawl.app.service.transit;

import org.jspecify.annotations.NullMarked;
