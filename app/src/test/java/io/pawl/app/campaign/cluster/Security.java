// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.cluster;

import io.pawl.app.api.tls.Credentials;
import io.pawl.app.api.tls.TestCa;
import io.pawl.app.api.tls.TlsFiles;
import io.pawl.app.client.ClientSettings;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;

/** Whether and how the members and clients of a cluster authenticate each other. */
interface Security {

  /** Returns the options of {@code pawl serve} for a member. */
  List<String> options(String member);

  /** Returns an operator's endpoint for the member that listens on a local port. */
  Endpoint endpoint(int port);

  /** Returns the settings of an operator's client. */
  ClientSettings clientSettings(Endpoint member);

  private static HttpClient.Builder newClient() {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
  }

  /** Plain HTTP, where every client is an operator. */
  final class None implements Security {
    private final HttpClient client = newClient().build();

    @Override
    public List<String> options(String member) {
      return List.of();
    }

    @Override
    public Endpoint endpoint(int port) {
      return new Endpoint(client, "http://127.0.0.1:" + port);
    }

    @Override
    public ClientSettings clientSettings(Endpoint member) {
      return ClientSettings.of(member.url());
    }
  }

  /** Mutual TLS, with separate CAs for members and clients. */
  final class Tls implements Security {
    private static final String OPERATOR = "ops";

    private final TestCa clients;
    private final TestCa members;
    private final HttpClient client;

    Tls(Path directory) {
      clients = new TestCa(directory, "clients");
      members = new TestCa(directory, "members");
      TlsFiles operator = clients.issue(OPERATOR).withAuthorities(members.file());
      client = newClient().sslContext(Credentials.of(operator).context()).build();
    }

    @Override
    public List<String> options(String member) {
      TlsFiles files = members.issueForHost(member);
      return List.of(
          "--tls-cert=" + files.certificate(),
          "--tls-key=" + files.key(),
          "--tls-ca=" + clients.file(),
          "--members-ca=" + members.file(),
          "--operators=" + OPERATOR);
    }

    @Override
    public Endpoint endpoint(int port) {
      return new Endpoint(client, "https://127.0.0.1:" + port);
    }

    @Override
    public ClientSettings clientSettings(Endpoint member) {
      return ClientSettings.of(member.url(), client.sslContext());
    }
  }
}
