// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.state;

/** A Kubernetes service account, as confirmed by its cluster's API server. */
public record ServiceAccount(String namespace, String name, String uid) {}
