// SPDX-License-Identifier: Apache-2.0
/// Operations that involve every member, such as surveys, compactions and upgrades.
@NullMarked
package io.pawl.core.internal.replica.cluster;

import org.jspecify.annotations.NullMarked;
