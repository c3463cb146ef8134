// SPDX-License-Identifier: Apache-2.0
/** The commands and rows with which Pawl 1.1 restored a running cluster. */
@NullMarked
package io.pawl.secrets.server.state.succession;

import org.jspecify.annotations.NullMarked;
