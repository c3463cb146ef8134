// SPDX-License-Identifier: Apache-2.0
/** The use cases of all login methods. */
@NullMarked
package io.pawl.app.features.login.service;

import org.jspecify.annotations.NullMarked;
