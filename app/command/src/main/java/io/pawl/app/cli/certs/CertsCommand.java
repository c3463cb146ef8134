// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.pawl.app.cli.certs.CertificateDirectory.Certificate;
import io.pawl.app.cli.certs.CertificateDirectory.Kind;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pawl certs`. This class parses and validates the names and hosts, and a [CertificateDirectory]
/// does the rest.
@Command(
    description = "Generate and renew the CA and the certificates.",
    footer = "pawl certs generate ./certs --members n1,n2,n3",
    subcommands = {CertsCommand.Generate.class, CertsCommand.Renew.class})
public final class CertsCommand extends PawlCommand {
  /// Names that are safe to use unquoted in a certificate subject and a file name, except the CA's
  /// own.
  private static final Pattern VALID_NAME =
      Pattern.compile("(?!members-ca$)[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  /// A host name, which may start with the wildcard `*.`.
  private static final Pattern DNS_NAME =
      Pattern.compile("(\\*\\.)?[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*");

  private record Member(String name, List<String> hosts) {}

  private record Certificates(List<Certificate> certificates) {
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
                  certificate.new_() ? "created" : "existing"));
    }
  }

  private static Fault unusable(Path directory, GeneralSecurityException cause) {
    return RequestError.CERTIFICATE_UNUSABLE.fault(
        cause, "A file in %s is damaged or belongs to another CA: %s.", directory, cause);
  }

  /// A command that issues certificates.
  abstract static class IssuingCommand extends PawlCommand {
    @Option(
        names = "--days",
        paramLabel = "N",
        description = "Validity, limited by that of the CA, which is ten years. Default: 365.")
    private int days = 365;

    final CertificateDirectory open(Path path) {
      if (days < 1) {
        throw usageError("--days must be at least 1.");
      }
      return new CertificateDirectory(path, Duration.ofDays(days));
    }
  }

  @Command(
      name = "generate",
      sortOptions = false,
      description = {
        "Generate the CA and the certificates of a cluster.",
        "Existing files are kept, so you can add names later. Keep the directory offline, and give"
            + " each member and operator only their own key: only file permissions protect the"
            + " CA's key."
      },
      footer = "pawl certs generate ./certs --members n1,n2,n3 --operator alice")
  static final class Generate extends IssuingCommand {
    @Parameters(
        paramLabel = "DIRECTORY",
        description = "Output directory. Created if it does not exist.")
    private Path directory = Path.of("");

    @Option(
        names = "--members",
        required = true,
        split = ",",
        hideParamSyntax = true,
        paramLabel = "NAME[=HOST],...",
        description =
            "Members to issue certificates for, each with the host that it advertises. Every"
                + " certificate is also valid for localhost and 127.0.0.1.")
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
        description =
            "Operators to issue certificates for. Each is client-only, so it cannot act as a member.")
    private List<String> operators = List.of();

    @Override
    protected List<Certificates> run(Console console) throws IOException {
      List<Member> nodes = members.stream().map(this::parseMember).toList();
      validateNames(Stream.concat(nodes.stream().map(Member::name), operators.stream()).toList());
      CertificateDirectory certificates = open(directory);
      List<Certificate> all = new ArrayList<>();
      try {
        all.add(certificates.ensureCa());
        for (Member node : nodes) {
          all.add(certificates.ensureLeaf(Kind.MEMBER, node.name(), node.hosts()));
        }
        for (String operator : operators) {
          all.add(certificates.ensureLeaf(Kind.OPERATOR, operator, /* hosts= */ List.of()));
        }
      } catch (GeneralSecurityException e) {
        throw unusable(directory, e);
      }
      return List.of(new Certificates(all));
    }

    /// Parses `NAME[=HOST]`. A port after the host is ignored.
    private Member parseMember(String member) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(member);
      List<String> memberHosts = new ArrayList<>(List.of("localhost", "127.0.0.1"));
      if (parts.size() == 2) {
        memberHosts.add(parseArgument(() -> HostAndPort.fromString(parts.get(1)).getHost()));
      }
      memberHosts.addAll(hosts);
      for (String host : memberHosts) {
        if (!InetAddresses.isInetAddress(host) && !DNS_NAME.matcher(host).matches()) {
          throw usageError("'%s' is neither a host name nor an IP address.".formatted(host));
        }
      }
      return new Member(parts.get(0), memberHosts);
    }

    /// Validates all names up front, so that an invalid one leaves no files behind.
    private void validateNames(List<String> names) {
      for (String name : names) {
        if (!VALID_NAME.matcher(name).matches() || Collections.frequency(names, name) > 1) {
          throw usageError(
              ("Invalid name '%s'. Names must be unique, must not be members-ca, and must"
                      + " consist of up to 64 letters, digits, dots, hyphens and underscores,"
                      + " starting with a letter or digit.")
                  .formatted(name));
        }
      }
    }
  }

  @Command(
      name = "renew",
      description = {
        "Replace certificates with new ones that have the same names and hosts.",
        "A member or an operator gets a new key. The CA (members-ca) keeps its key, so its"
            + " certificates stay valid. A certificate keeps its kind, so one that was issued with"
            + " --members remains a member's."
      },
      footer = "pawl certs renew ./certs n1 n2 n3 alice")
  static final class Renew extends IssuingCommand {
    @Parameters(
        index = "0",
        paramLabel = "DIRECTORY",
        description = "Written by `pawl certs generate`.")
    private Path directory = Path.of("");

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "NAME", description = "What to renew.")
    private List<String> names = List.of();

    @Override
    protected List<Certificates> run(Console console) throws IOException {
      CertificateDirectory certificates = open(directory);
      for (String name : names) {
        if (!certificates.contains(name)) {
          throw usageError("%s has no %s.pem.".formatted(directory, name));
        }
      }
      try {
        Certificates renewed = new Certificates(certificates.renew(names));
        console.warn(
            "Renewing revokes nothing: an old key works until its certificate expires. If a key was lost, replace the CA.");
        return List.of(renewed);
      } catch (GeneralSecurityException e) {
        throw unusable(directory, e);
      }
    }
  }
}
