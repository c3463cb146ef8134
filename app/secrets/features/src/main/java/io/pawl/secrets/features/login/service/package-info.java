// SPDX-License-Identifier: Apache-2.0
/** The use cases of all login methods. */
@NullMarked
package io.pawl.secrets.features.login.service;

import org.jspecify.annotations.NullMarked;
