// SPDX-License-Identifier: Apache-2.0
/** The composition root, which selects the features and the adapters. */
@NullMarked
package io.pawl.app;

import org.jspecify.annotations.NullMarked;
