// SPDX-License-Identifier: Apache-2.0
/** What the leader does without being asked: sweeping, key rotation and re-encryption. */
@NullMarked
package io.pawl.app.service.background;

import org.jspecify.annotations.NullMarked;
