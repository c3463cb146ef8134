// SPDX-License-Identifier: Apache-2.0

/// A key encryption key (KEK) in AWS KMS. Start with `AwsKmsKek`.
@NullMarked
package io.pawl.core.internal.kek.aws;

import org.jspecify.annotations.NullMarked;
