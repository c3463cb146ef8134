// SPDX-License-Identifier: Apache-2.0
/// The API for applications: encrypted, replicated tables with transactions.
///
/// Start a [io.pawl.core.Node], and run transactions on its [io.pawl.core.Database]. Failures are a
/// [io.pawl.domain.fault.Fault], and the package of that class is the only other one that an
/// application imports.
@Api(Audience.APPLICATIONS)
@NullMarked
package io.pawl.core;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import org.jspecify.annotations.NullMarked;
