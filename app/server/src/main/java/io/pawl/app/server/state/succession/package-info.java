// SPDX-License-Identifier: Apache-2.0
/** How a restore replaces a running cluster with a new one (ADR 0081). */
@NullMarked
package io.pawl.app.server.state.succession;

import org.jspecify.annotations.NullMarked;
