// SPDX-License-Identifier: Apache-2.0
/** The use cases of the transit engine. */
@NullMarked
package io.pawl.secrets.features.transit.service;

import org.jspecify.annotations.NullMarked;
