// SPDX-License-Identifier: Apache-2.0
/** The use cases of the AppRole login method. */
@NullMarked
package io.pawl.secrets.features.approle.service;

import org.jspecify.annotations.NullMarked;
