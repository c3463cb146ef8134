// SPDX-License-Identifier: Apache-2.0

/// Runs transcripts: text files of commands and their expected responses.
@NullMarked
package io.pawl.domain.transcript;

import org.jspecify.annotations.NullMarked;
