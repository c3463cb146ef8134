// SPDX-License-Identifier: Apache-2.0
/** Running a node as a service: shutdown, logs, metrics, disk space and file modes. */
@NullMarked
package io.pawl.secrets.plugin.serve.operations;

import org.jspecify.annotations.NullMarked;
