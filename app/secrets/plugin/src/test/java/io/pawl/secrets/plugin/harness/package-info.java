// SPDX-License-Identifier: Apache-2.0
/**
 * Starts real nodes and clusters for tests, in this JVM or as processes. Start at {@link
 * io.pawl.secrets.plugin.harness.TestCluster}.
 */
@NullMarked
package io.pawl.secrets.plugin.harness;

import org.jspecify.annotations.NullMarked;
