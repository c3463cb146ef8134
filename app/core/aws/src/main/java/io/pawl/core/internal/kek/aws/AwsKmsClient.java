// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import com.google.common.io.ByteStreams;
import io.pawl.core.internal.protocol.tls.LoopbackHosts;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.KmsClientBuilder;
import software.amazon.awssdk.services.kms.model.DecryptRequest;
import software.amazon.awssdk.services.kms.model.DecryptResponse;
import software.amazon.awssdk.services.kms.model.EncryptRequest;
import software.amazon.awssdk.services.kms.model.EncryptResponse;
import software.amazon.awssdk.services.kms.model.IncorrectKeyException;
import software.amazon.awssdk.services.kms.model.InvalidCiphertextException;
import software.amazon.awssdk.services.kms.model.KmsException;

/// Encrypts and decrypts with one key in AWS KMS. Every failure is `KEK_UNAVAILABLE`, so that a
/// member waits and retries. Errors omit the SDK's messages, which can quote a request or a
/// credential. Thread-safe.
final class AwsKmsClient implements AutoCloseable {
  private static final int THREADS = 4;
  private static final int MAX_RESPONSE_BYTES = 64 << 10;

  private final String arn;
  private final Duration timeout;
  private final KmsClient kms;

  /// Tries the whole credential chain every time. If it reused the provider that last succeeded, a
  /// Kubernetes pod that once failed to assume its own role would keep its host's role until it
  /// restarts.
  private final DefaultCredentialsProvider credentials =
      DefaultCredentialsProvider.builder().reuseLastProviderEnabled(false).build();

  private final ThreadOwner threads = new ThreadOwner();
  private final Executor executor = threads.pool(ThreadRole.KEK_REQUEST, THREADS);

  AwsKmsClient(String arn, Optional<URI> endpoint, Duration timeout) {
    this.arn = arn;
    this.timeout = timeout;
    KmsClientBuilder builder =
        KmsClient.builder()
            .region(regionOf(arn))
            .defaultsMode(DefaultsMode.STANDARD)
            .credentialsProvider(this::resolveCredentials)
            .httpClientBuilder(defaults -> new KmsTransport(timeout, defaults))
            .overrideConfiguration(
                config -> config.apiCallTimeout(timeout).addExecutionInterceptor(new Safeguards()));
    endpoint.ifPresent(builder::endpointOverride);
    try {
      this.kms = builder.build();
    } catch (RuntimeException _) {
      throw unavailable("the AWS configuration is invalid. Check ~/.aws and the AWS_* variables");
    }
  }

  /// An ARN has the form `arn:aws:kms:REGION:ACCOUNT:key/ID`.
  private static Region regionOf(String arn) {
    return Region.of(Splitter.on(':').splitToList(arn).get(3));
  }

  Bytes encrypt(byte[] plaintext, Map<String, String> context) {
    EncryptRequest request =
        EncryptRequest.builder()
            .keyId(arn)
            .plaintext(SdkBytes.fromByteArray(plaintext))
            .encryptionContext(context)
            .build();
    EncryptResponse response = call(() -> kms.encrypt(request));
    return Bytes.wrap(checkedPayload(response.keyId(), response.ciphertextBlob()));
  }

  /// Returns empty only if KMS has examined the ciphertext and rejected it.
  Optional<byte[]> decrypt(Bytes ciphertext, Map<String, String> context) {
    // Pin the ARN, or KMS would use whichever key the ciphertext names, even an attacker's.
    DecryptRequest request =
        DecryptRequest.builder()
            .keyId(arn)
            .ciphertextBlob(SdkBytes.fromByteArray(ciphertext.toArray()))
            .encryptionContext(context)
            .build();
    return call(() -> tryDecrypt(request))
        .map(response -> checkedPayload(response.keyId(), response.plaintext()));
  }

  private Optional<DecryptResponse> tryDecrypt(DecryptRequest request) {
    try {
      return Optional.of(kms.decrypt(request));
    } catch (InvalidCiphertextException | IncorrectKeyException e) {
      if (e.statusCode() != 400) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /// Rejects a response that has no payload, or for which KMS used another key.
  private byte[] checkedPayload(@Nullable String usedKey, @Nullable SdkBytes payload) {
    if (!arn.equals(usedKey) || payload == null) {
      throw unavailable("KMS sent an unexpected response");
    }
    return payload.asByteArray();
  }

  /// Makes a request within the timeout. It runs on another thread, because the SDK's own timeout
  /// cannot abort a credential lookup.
  private <T> T call(Callable<T> request) {
    FutureTask<T> response = new FutureTask<>(request);
    executor.execute(response);
    try {
      return response.get(timeout.toNanos(), NANOSECONDS);
    } catch (TimeoutException _) {
      throw unavailable(
          "KMS or the source of credentials did not respond within %s seconds"
              .formatted(timeout.toSeconds()));
    } catch (ExecutionException e) {
      throw toFault(Throwables.getRootCause(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw unavailable("the request was interrupted");
    } finally {
      // Do not interrupt a slow credential lookup, so that the next call finds its result cached.
      response.cancel(false);
    }
  }

  private AwsCredentials resolveCredentials() {
    try {
      return credentials.resolveCredentials();
    } catch (RuntimeException _) {
      throw unavailable("no AWS credentials. Test them with `aws sts get-caller-identity`");
    }
  }

  /// Quotes at most the status and the error code of a response, and the code only if it is one
  /// word.
  private Fault toFault(Throwable cause) {
    if (cause instanceof Fault fault) {
      return fault;
    }
    if (cause instanceof KmsException refusal) {
      String code =
          Optional.ofNullable(refusal.awsErrorDetails().errorCode())
              .filter(name -> name.matches("[A-Za-z]{1,64}"))
              .orElse("");
      return unavailable("KMS returned HTTP %s %s".formatted(refusal.statusCode(), code).strip());
    }
    return unavailable("the request failed (%s)".formatted(cause.getClass().getSimpleName()));
  }

  private Fault unavailable(String problem) {
    return KekError.KEK_UNAVAILABLE.fault("Cannot use %s: %s.", arn, problem);
  }

  @Override
  public void close() {
    try (threads;
        credentials) {
      kms.close();
    }
  }

  /// Requires HTTPS except on loopback, and limits response sizes, however the endpoint was set.
  private final class Safeguards implements ExecutionInterceptor {
    @Override
    public void beforeTransmission(
        Context.BeforeTransmission context, ExecutionAttributes attributes) {
      SdkHttpRequest request = context.httpRequest();
      if (!request.protocol().equals("https") && !LoopbackHosts.contains(request.host())) {
        throw unavailable(request.host() + " is not a loopback address, so it requires HTTPS");
      }
    }

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
        Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
      return context.responseBody().map(body -> ByteStreams.limit(body, MAX_RESPONSE_BYTES));
    }
  }
}
