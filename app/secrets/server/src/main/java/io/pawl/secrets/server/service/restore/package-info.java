// SPDX-License-Identifier: Apache-2.0
/** The requests and the background job that restore a backup on a running cluster. */
@NullMarked
package io.pawl.secrets.server.service.restore;

import org.jspecify.annotations.NullMarked;
