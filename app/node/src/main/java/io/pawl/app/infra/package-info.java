// SPDX-License-Identifier: Apache-2.0
/** Implementations of the ports that use files, sockets, threads and third-party libraries. */
@NullMarked
package io.pawl.app.infra;

import org.jspecify.annotations.NullMarked;
