// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a denied operator can do on an empty node that still lists them in --operators. */
@Tag("faults")
final class DeniedOperatorTest {
  private static final String UPLOAD = "/v1/cluster/backup?from=";
  private static final String RESTORE = "/v1/cluster?from=backup";

  @Test
  void they_restore_neither_another_operators_upload_nor_a_backup_that_denies_them(
      @TempDir Path directory) throws Exception {
    Path beforeDenial = directory.resolve("before");
    Path afterDenial = directory.resolve("after");
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore")) {
      try (PawlClient pawl = cluster.client(0)) {
        var unused = pawl.cluster().backup(beforeDenial);
        assertThat(cluster.member(0).send("DELETE", "/v1/access/oscar", "").statusCode())
            .isEqualTo(200);
        unused = pawl.cluster().backup(afterDenial);
      }
      cluster.stop(0);
      int empty = cluster.add("mvstore");
      cluster.start(empty);
      TestHttpClient oscar = new TestHttpClient(cluster.node(empty).port(), tls(cluster, "oscar"));
      Deadline.await(oscar::isUp);

      upload(afterDenial, oscar.url(), tls(cluster, "oscar"));
      assertThat(oscar.send("POST", RESTORE, "").body()).contains("NOT_PERMITTED", "pawl deny");

      upload(beforeDenial, oscar.url(), tls(cluster, "ops"));
      assertThat(oscar.send("PUT", UPLOAD + Files.size(beforeDenial), "").statusCode())
          .isEqualTo(403);
      assertThat(oscar.send("POST", RESTORE, "").body()).contains("uploaded by ops");

      upload(beforeDenial, oscar.url(), tls(cluster, "ops"));
      cluster.stop(empty);
      cluster.start(empty);
      Deadline.await(oscar::isUp);
      assertThat(oscar.send("POST", RESTORE, "").statusCode())
          .as("a restart discards the upload")
          .isNotEqualTo(200);

      upload(afterDenial, oscar.url(), tls(cluster, "ops"));
      assertThat(cluster.member(empty).send("POST", RESTORE, "").statusCode()).isEqualTo(200);
    }
  }

  private static SSLContext tls(TestCluster cluster, String name) throws IOException {
    TlsFiles files = cluster.clientCa().issue(name).withAuthorities(cluster.memberCa().file());
    return Credentials.of(files).context();
  }

  private static void upload(Path backup, String url, SSLContext tls)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + UPLOAD + 0))
            .PUT(HttpRequest.BodyPublishers.ofFile(backup))
            .build();
    HttpClient client = HttpClient.newBuilder().sslContext(tls).build();
    assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
  }
}
