// SPDX-License-Identifier: Apache-2.0
/// The port of the key encryption key, which is kept outside the cluster.
@Api(Audience.ADAPTERS)
@NullMarked
package io.pawl.ports.kek;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import org.jspecify.annotations.NullMarked;
