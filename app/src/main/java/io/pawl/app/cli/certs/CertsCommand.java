// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

import static io.pawl.app.cli.certs.CertificateDirectory.CLIENTS_CA;
import static io.pawl.app.cli.certs.CertificateDirectory.MEMBERS_CA;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.pawl.app.cli.certs.CertificateDirectory.Certificate;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates CAs and certificates, and prints the commands that start a cluster with them. */
@Command(
    sortOptions = false,
    description = {
      "Generate certificates for trying out TLS, and print the commands that use them.",
      "Members and clients get separate CAs, so a client certificate cannot be used to join the"
          + " cluster. Existing files are kept, so you can add names later. Certificates are valid"
          + " for one year. To renew one, delete its .pem and .key files and run this command"
          + " again."
    },
    footer = "pawl certs ./certs --members n1,n2,n3 --operator admin --writer billing")
public final class CertsCommand extends PawlCommand {
  /** Names that are safe to use unquoted in a certificate subject, a shell and a file name. */
  private static final Pattern VALID_NAME =
      Pattern.compile("(?!ca$|members-ca$)[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private static final Pattern SHELL_SAFE = Pattern.compile("[A-Za-z0-9_./-]+");
  private static final int FIRST_PORT = 7001;

  /** The offset from a member's {@code --listen} port to its {@code --http} port. */
  private static final int HTTP_PORT_OFFSET = 1000;

  private record Node(String name, HostAndPort listen) {
    HostAndPort http() {
      return HostAndPort.fromParts(listen.getHost(), listen.getPort() + HTTP_PORT_OFFSET);
    }
  }

  @Parameters(
      paramLabel = "DIRECTORY",
      description = "Output directory. Created if it does not exist.")
  private Path directory = Path.of("");

  @Option(
      names = "--members",
      required = true,
      split = ",",
      hideParamSyntax = true,
      paramLabel = "NAME[=HOST:PORT],...",
      description =
          "Members to issue certificates for, each with an optional --listen address. Default"
              + " addresses: 127.0.0.1:7001, 127.0.0.1:7002 and so on.")
  private List<String> members = List.of();

  @Option(
      names = "--hosts",
      split = ",",
      hideParamSyntax = true,
      paramLabel = "HOST,...",
      description =
          "Additional host names or IP addresses for every member's certificate, such as that of a"
              + " load balancer.")
  private List<String> hosts = List.of();

  @Option(
      names = "--operator",
      split = ",",
      hideParamSyntax = true,
      paramLabel = "NAME,...",
      description = "Operators (administrators) to issue client certificates for.")
  private List<String> operators = List.of();

  @Option(
      names = "--writer",
      split = ",",
      hideParamSyntax = true,
      paramLabel = "NAME,...",
      description = "Applications to issue client certificates for.")
  private List<String> writers = List.of();

  private record Certificates(List<Certificate> certificates, String commands) {
    @Override
    public String toString() {
      return TextTable.format(
              "CERTIFICATE, KEY, EXPIRES, STATUS",
              certificates,
              certificate ->
                  List.of(
                      certificate.certificate(),
                      certificate.key(),
                      Instant.ofEpochMilli(certificate.expiresAtMs()),
                      certificate.new_() ? "created" : "existing"))
          + "\n\n"
          + commands;
    }
  }

  @Override
  protected Stream<Certificates> run(Console console) throws IOException {
    List<Node> nodes = parseArgument(this::nodes);
    List<String> clients = Stream.concat(operators.stream(), writers.stream()).toList();
    validateNames(Stream.concat(nodes.stream().map(Node::name), clients.stream()).toList());
    CertificateDirectory certificates = new CertificateDirectory(directory);
    List<Certificate> all = new ArrayList<>();
    all.add(certificates.ca(MEMBERS_CA));
    all.add(certificates.ca(CLIENTS_CA));
    for (Node node : nodes) {
      String names =
          Stream.concat(
                  Stream.of("localhost", "127.0.0.1", node.listen().getHost()), hosts.stream())
              .map(host -> (InetAddresses.isInetAddress(host) ? "ip:" : "dns:") + host)
              .collect(Collectors.joining(","));
      all.add(
          certificates.issue(
              MEMBERS_CA, node.name(), "-ext eku=serverAuth,clientAuth -ext san=" + names));
    }
    for (String client : clients) {
      // Without a host name or serverAuth, a client certificate cannot impersonate a node.
      all.add(certificates.issue(CLIENTS_CA, client, "-ext eku=clientAuth"));
    }
    return Stream.of(new Certificates(all, commands(nodes, clients)));
  }

  private List<Node> nodes() {
    List<Node> nodes = new ArrayList<>();
    for (String member : members) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(member);
      String listen = parts.size() == 2 ? parts.get(1) : "127.0.0.1:" + (FIRST_PORT + nodes.size());
      nodes.add(new Node(parts.get(0), address(listen)));
    }
    return nodes;
  }

  /** Validates all names up front, so that an invalid one leaves no files behind. */
  private void validateNames(List<String> names) {
    for (String name : names) {
      if (!VALID_NAME.matcher(name).matches() || names.indexOf(name) != names.lastIndexOf(name)) {
        throw usageError(
            ("Invalid name '%s'. Names must be unique, must not be ca or members-ca, and must"
                    + " consist of up to 64 letters, digits, dots, hyphens and underscores,"
                    + " starting with a letter or digit.")
                .formatted(name));
      }
    }
  }

  /** Returns the shell commands that start the nodes on this machine and connect to them. */
  private String commands(List<Node> nodes, List<String> clients) {
    // The launcher script sets PAWL_COMMAND to the path that it was invoked with.
    String pawl = shellQuote(System.getenv().getOrDefault("PAWL_COMMAND", "pawl"));
    String pathPrefix = shellQuote(directory.toString()) + "/";
    List<String> lines = new ArrayList<>();
    lines.add("%s kek generate %skek".formatted(pawl, pathPrefix));
    String joinAddresses =
        nodes.stream().map(node -> node.http().toString()).collect(Collectors.joining(","));
    for (Node node : nodes) {
      lines.add(
          """
          %1$s serve --node %2$s --data %2$s --listen %3$s --http %4$s --join %5$s \\
            --kek %6$skek --members-ca %6$smembers-ca.pem --tls-ca %6$sca.pem \\
            --tls-cert %6$s%2$s.pem --tls-key %6$s%2$s.key%7$s &\
          """
              .formatted(
                  pawl,
                  node.name(),
                  node.listen(),
                  node.http(),
                  joinAddresses,
                  pathPrefix,
                  operators.isEmpty() ? "" : " --operators " + String.join(",", operators)));
    }
    String user = pathPrefix + (clients.isEmpty() ? nodes.get(0).name() : clients.get(0));
    String urls =
        nodes.stream().map(node -> "https://" + node.http()).collect(Collectors.joining(","));
    lines.add(
        "export PAWL_TLS_CA=%smembers-ca.pem PAWL_TLS_CERT=%s.pem PAWL_TLS_KEY=%s.key PAWL_ADDR=%s"
            .formatted(pathPrefix, user, user, urls));
    lines.add(pawl + " init --timeout 1m");
    if (!operators.isEmpty()) {
      writers.forEach(name -> lines.add("%s allow %s write %s/".formatted(pawl, name, name)));
    }
    lines.add(pawl + " members");
    return String.join("\n", lines);
  }

  private static String shellQuote(String word) {
    return SHELL_SAFE.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
