// SPDX-License-Identifier: Apache-2.0
/** The use cases for the key ring and the writer registry. */
@NullMarked
package io.pawl.secrets.server.service.keys;

import org.jspecify.annotations.NullMarked;
