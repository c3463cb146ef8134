// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.pawl.app.server.service.cluster;

import org.jspecify.annotations.NullMarked;
