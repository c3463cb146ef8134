// SPDX-License-Identifier: Apache-2.0
/// Loads certificates and creates TLS contexts. Start with
/// [io.pawl.core.internal.protocol.tls.Credentials].
@NullMarked
package io.pawl.core.internal.protocol.tls;

import org.jspecify.annotations.NullMarked;
