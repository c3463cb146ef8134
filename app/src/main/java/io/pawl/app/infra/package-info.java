// SPDX-License-Identifier: Apache-2.0
/** The ports that a node implements with files, sockets, threads and libraries. */
@NullMarked
package io.pawl.app.infra;

import org.jspecify.annotations.NullMarked;
