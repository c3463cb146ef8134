// SPDX-License-Identifier: Apache-2.0
/** The use cases for tokens, policies, roles and logins. */
@NullMarked
package io.pawl.app.service.auth;

import org.jspecify.annotations.NullMarked;
