// SPDX-License-Identifier: Apache-2.0
/** Generates CAs and certificates for trying out TLS. */
@NullMarked
package io.pawl.app.cli.certs;

import org.jspecify.annotations.NullMarked;
