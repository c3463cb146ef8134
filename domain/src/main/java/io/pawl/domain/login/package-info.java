// SPDX-License-Identifier: Apache-2.0
/** What the login methods store. Start at {@link io.pawl.domain.login.Role}. */
@NullMarked
package io.pawl.domain.login;

import org.jspecify.annotations.NullMarked;
