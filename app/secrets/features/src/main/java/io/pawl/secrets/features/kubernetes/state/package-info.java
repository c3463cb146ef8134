// SPDX-License-Identifier: Apache-2.0
/** The replicated state of the Kubernetes login method. */
@NullMarked
package io.pawl.secrets.features.kubernetes.state;

import org.jspecify.annotations.NullMarked;
