// SPDX-License-Identifier: Apache-2.0
/** The use cases for the cluster itself: status, membership, backups and initialization. */
@NullMarked
package io.pawl.secrets.server.service.cluster;

import org.jspecify.annotations.NullMarked;
