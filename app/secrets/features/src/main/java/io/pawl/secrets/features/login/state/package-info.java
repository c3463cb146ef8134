// SPDX-License-Identifier: Apache-2.0
/** What the login methods store. Start at {@link io.pawl.secrets.features.login.state.Role}. */
@NullMarked
package io.pawl.secrets.features.login.state;

import org.jspecify.annotations.NullMarked;
