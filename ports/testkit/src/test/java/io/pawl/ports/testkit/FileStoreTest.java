// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

/** Without an injected defect, the store behind {@link BrokenStores} passes every rule. */
final class FileStoreTest extends BrokenStores.Broken {}
