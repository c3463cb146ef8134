// SPDX-License-Identifier: Apache-2.0
/** The paths at which secrets engines and login methods are mounted. */
@NullMarked
package io.pawl.secrets.server.state.mount;

import org.jspecify.annotations.NullMarked;
