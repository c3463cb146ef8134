// SPDX-License-Identifier: Apache-2.0
/** Writes the audit log to rotating files, or to standard output. */
@NullMarked
package io.pawl.secrets.server.audit.file;

import org.jspecify.annotations.NullMarked;
