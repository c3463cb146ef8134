// SPDX-License-Identifier: Apache-2.0
/** The use cases of the transit engine. */
@NullMarked
package io.pawl.app.features.transit.service;

import org.jspecify.annotations.NullMarked;
