// SPDX-License-Identifier: Apache-2.0

/// Tests a KEK in AWS KMS against a scripted server.
@NullMarked
package io.pawl.core.internal.kek.aws;

import org.jspecify.annotations.NullMarked;
