// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.core.KekOutageScenarios;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.KekContract;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the KEK contract and the outage scenarios against moto's emulation of AWS KMS. */
@Tag("clients")
final class AwsKmsKekTest extends KekOutageScenarios implements KekContract {
  private final MotoKeyService service;

  AwsKmsKekTest(@TempDir Path directory) throws IOException {
    super(directory);
    service = new MotoKeyService(directory);
  }

  @Override
  protected Kek openAs(String client) {
    return service.key("pawl", client).open();
  }

  @Override
  protected void admit(String client) {
    service.admit(client);
  }

  @Override
  protected void lockOut(String client) {
    service.lockOut(client);
  }

  @Override
  protected void stopService() {
    service.close();
  }

  @Override
  public Kek open() {
    return source("pawl").open(Deadline.TIMEOUT);
  }

  @Override
  public Kek openAnother() {
    return source("another").open(Deadline.TIMEOUT);
  }

  @Test
  void a_node_moves_from_a_file_to_kms_to_another_key_and_to_another_file(@TempDir Path directory)
      throws IOException {
    try (TestCluster single = new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore")) {
      assertThat(single.member(0).put("a", "content").statusCode()).isEqualTo(204);
      KekLocation file = new KekLocation.InFile(single.node(0).kek);
      KekLocation old = file;
      KekLocation newFile = new KekLocation.InFile(TestNode.newKek(directory.resolve("new-kek")));
      for (KekLocation next : List.of(source("pawl"), source("another"), newFile)) {
        single.replaceKek(old, member -> next);
        assertThat(single.member(0).get("/v1/values/a").body()).isEqualTo("content");
        old = next;
      }
    }
  }

  /** Sets the variables that EKS gives a pod whose service account has an IAM role. */
  @Test
  void a_web_identity_token_is_enough_and_no_credential_is_logged(@TempDir Path home)
      throws IOException {
    Files.writeString(home.resolve("jwt"), "s3cret");
    Map<String, String> environment =
        Map.of(
            "AWS_WEB_IDENTITY_TOKEN_FILE", home.resolve("jwt").toString(),
            "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/pawl",
            "AWS_REGION", "us-east-2",
            "AWS_ENDPOINT_URL", service.endpoint().toString(),
            "AWS_EC2_METADATA_DISABLED", "true",
            "PAWL_LOG", "TRACE");

    assertThat(new Shell(home, environment).run("pawl kek check --kek " + service.arn("pawl")))
        .contains("usable awskms KEK")
        .doesNotContainIgnoringCase("s3cret", "x-amz-security-token");
  }

  @Test
  void a_credential_lookup_that_hangs_times_out(@TempDir Path home) throws IOException {
    // cat waits for input until the command exits.
    Files.writeString(home.resolve("config"), "[default]\ncredential_process = cat\n");
    Shell shell =
        new Shell(
            home,
            Map.of("AWS_CONFIG_FILE", "config", "AWS_ENDPOINT_URL", service.endpoint().toString()));

    assertThat(shell.run("! pawl kek check --kek " + service.arn("pawl")))
        .contains("KEK_UNAVAILABLE", "did not respond within 10 seconds");
  }

  private KekLocation.InAwsKms source(String name) {
    return new KekLocation.InAwsKms(service.arn(name), Optional.of(service.endpoint()));
  }
}
