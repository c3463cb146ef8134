// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

/**
 * A change that took effect.
 *
 * @param version the version that was stored or deleted
 */
public record ChangedValue(ValueName name, long version, boolean deleted) {}
