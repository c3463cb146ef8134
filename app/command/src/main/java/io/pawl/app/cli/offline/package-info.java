// SPDX-License-Identifier: Apache-2.0
/// Read-only commands that examine the files of Pawl nodes. They need no running cluster.
@NullMarked
package io.pawl.app.cli.offline;

import org.jspecify.annotations.NullMarked;
