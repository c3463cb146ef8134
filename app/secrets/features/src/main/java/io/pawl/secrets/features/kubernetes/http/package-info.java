// SPDX-License-Identifier: Apache-2.0
/** The routes of the Kubernetes login method. */
@NullMarked
package io.pawl.secrets.features.kubernetes.http;

import org.jspecify.annotations.NullMarked;
