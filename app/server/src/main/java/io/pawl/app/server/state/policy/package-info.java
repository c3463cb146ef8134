// SPDX-License-Identifier: Apache-2.0
/** Principals, permissions and policies. */
@NullMarked
package io.pawl.app.server.state.policy;

import org.jspecify.annotations.NullMarked;
