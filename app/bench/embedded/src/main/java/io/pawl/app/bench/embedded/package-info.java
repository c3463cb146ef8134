// SPDX-License-Identifier: Apache-2.0
/// One application, which keeps its records in Pawl or in one of its peers. `app/bench/compare`
/// runs it, and docs/design/performance.md has the results.
@NullMarked
package io.pawl.app.bench.embedded;

import org.jspecify.annotations.NullMarked;
