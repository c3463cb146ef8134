// SPDX-License-Identifier: Apache-2.0
/** Tests this release's state machine against its recorded histories and documented formats. */
@NullMarked
package io.pawl.secrets.plugin.state;

import org.jspecify.annotations.NullMarked;
