// SPDX-License-Identifier: Apache-2.0
/** The adapters of the Kubernetes login method. */
@NullMarked
package io.pawl.app.features.kubernetes.io;

import org.jspecify.annotations.NullMarked;
