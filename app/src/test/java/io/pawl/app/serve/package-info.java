// SPDX-License-Identifier: Apache-2.0
/**
 * End-to-end tests against real nodes, and their fixtures. Start at {@link
 * io.pawl.app.serve.ReplicationTest}.
 */
@NullMarked
package io.pawl.app.serve;

import org.jspecify.annotations.NullMarked;
