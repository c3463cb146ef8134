// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

/// A row that a scan has found.
public record Row<K, V>(K key, V value) {}
