// SPDX-License-Identifier: Apache-2.0
/** The adapters of the Kubernetes login method. */
@NullMarked
package io.pawl.secrets.features.kubernetes.io;

import org.jspecify.annotations.NullMarked;
