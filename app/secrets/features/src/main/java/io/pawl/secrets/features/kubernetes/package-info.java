// SPDX-License-Identifier: Apache-2.0
/** The Kubernetes login method. */
@NullMarked
package io.pawl.secrets.features.kubernetes;

import org.jspecify.annotations.NullMarked;
