// SPDX-License-Identifier: Apache-2.0
/// The port that a storage engine implements: [io.pawl.ports.store.WriterRegistryStore].
@Api(Audience.ADAPTERS)
@NullMarked
package io.pawl.ports.store;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import org.jspecify.annotations.NullMarked;
