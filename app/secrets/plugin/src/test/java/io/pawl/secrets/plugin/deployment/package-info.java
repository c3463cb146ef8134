// SPDX-License-Identifier: Apache-2.0
/**
 * Deploys the release archive with the guides' own commands, on a real container runtime, systemd
 * and Kubernetes. See {@code docs/design/testing.md} for how to provide those.
 */
@NullMarked
package io.pawl.secrets.plugin.deployment;

import org.jspecify.annotations.NullMarked;
