// SPDX-License-Identifier: Apache-2.0
/** The errors of requests and connections. */
@NullMarked
package io.pawl.core.internal.protocol.error;

import org.jspecify.annotations.NullMarked;
