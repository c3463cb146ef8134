// SPDX-License-Identifier: Apache-2.0
/** What the login methods store. Start at {@link io.pawl.app.features.login.state.Role}. */
@NullMarked
package io.pawl.app.features.login.state;

import org.jspecify.annotations.NullMarked;
