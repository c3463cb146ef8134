// SPDX-License-Identifier: Apache-2.0
/** The use cases of the Kubernetes login method. */
@NullMarked
package io.pawl.secrets.features.kubernetes.service;

import org.jspecify.annotations.NullMarked;
