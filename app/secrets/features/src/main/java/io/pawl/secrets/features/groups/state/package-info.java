// SPDX-License-Identifier: Apache-2.0
/** The commands and rows of groups. */
@NullMarked
package io.pawl.secrets.features.groups.state;

import org.jspecify.annotations.NullMarked;
