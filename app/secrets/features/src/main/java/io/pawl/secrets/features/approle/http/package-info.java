// SPDX-License-Identifier: Apache-2.0
/** The routes of the AppRole login method. */
@NullMarked
package io.pawl.secrets.features.approle.http;

import org.jspecify.annotations.NullMarked;
