// SPDX-License-Identifier: Apache-2.0
/**
 * End-to-end tests against real nodes, with a package per subject. Start at {@link
 * io.pawl.secrets.plugin.serve.cluster.ReplicationTest}.
 */
@NullMarked
package io.pawl.secrets.plugin.serve;

import org.jspecify.annotations.NullMarked;
