// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.pawl.app.service.cluster;

import org.jspecify.annotations.NullMarked;
