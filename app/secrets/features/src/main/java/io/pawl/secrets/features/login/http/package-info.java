// SPDX-License-Identifier: Apache-2.0
/** The routes of all login methods. */
@NullMarked
package io.pawl.secrets.features.login.http;

import org.jspecify.annotations.NullMarked;
