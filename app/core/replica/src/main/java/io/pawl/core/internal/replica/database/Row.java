// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.database;

/** A row that a scan has found. */
public record Row<K, V>(K key, V value) {}
