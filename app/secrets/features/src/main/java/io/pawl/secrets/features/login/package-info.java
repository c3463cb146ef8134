// SPDX-License-Identifier: Apache-2.0
/** What all login methods share. */
@NullMarked
package io.pawl.secrets.features.login;

import org.jspecify.annotations.NullMarked;
