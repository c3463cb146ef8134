// SPDX-License-Identifier: Apache-2.0
/** The leader's background jobs: sweeping, key rotation and re-encryption. */
@NullMarked
package io.pawl.app.server.service.background;

import org.jspecify.annotations.NullMarked;
