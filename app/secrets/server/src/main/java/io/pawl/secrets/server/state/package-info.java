// SPDX-License-Identifier: Apache-2.0
/** What the server's own slice has in common with those of features. */
@NullMarked
package io.pawl.secrets.server.state;

import org.jspecify.annotations.NullMarked;
