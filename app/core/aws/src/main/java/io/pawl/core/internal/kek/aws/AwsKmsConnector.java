// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import io.pawl.core.internal.kek.KmsConnector;
import io.pawl.ports.kek.Kek;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/// Connects to KMS with the AWS SDK. It is discovered through [java.util.ServiceLoader].
public final class AwsKmsConnector implements KmsConnector {
  @Override
  public Kek open(String arn, Optional<URI> endpoint, Duration timeout) {
    return new AwsKmsKek(arn, new AwsKmsClient(arn, endpoint, timeout));
  }
}
