// SPDX-License-Identifier: Apache-2.0
/** Authentication, access control and auditing, as clients see them. */
@NullMarked
package io.pawl.secrets.plugin.serve.access;

import org.jspecify.annotations.NullMarked;
