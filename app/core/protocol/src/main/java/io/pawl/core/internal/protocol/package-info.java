// SPDX-License-Identifier: Apache-2.0
/** The bodies of the HTTP requests that members send each other. */
@NullMarked
package io.pawl.core.internal.protocol;

import org.jspecify.annotations.NullMarked;
