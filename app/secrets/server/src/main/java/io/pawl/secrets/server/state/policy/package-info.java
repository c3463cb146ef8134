// SPDX-License-Identifier: Apache-2.0
/** Principals, permissions and policies. */
@NullMarked
package io.pawl.secrets.server.state.policy;

import org.jspecify.annotations.NullMarked;
