// SPDX-License-Identifier: Apache-2.0

/// Named errors and their remedies. Start at [io.pawl.domain.fault.Sentinel].
@Api(Audience.APPLICATIONS)
@NullMarked
package io.pawl.domain.fault;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import org.jspecify.annotations.NullMarked;
