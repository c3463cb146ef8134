// SPDX-License-Identifier: Apache-2.0
package release;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.pawl.app.api.json.Json;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/**
 * Fills the distribution's {@code lib} directory, and describes it in a CycloneDX SBOM. The build
 * runs this file from source.
 *
 * <p>The CycloneDX Maven plugin does not run offline, and would hash the original jars instead of
 * the modified ones that are shipped.
 *
 * @param repository the local Maven repository, which holds every jar except Pawl's own
 */
record Libraries(Path lib, Path repository, String pawlVersion) {
  private static final XPath XPATH = XPathFactory.newDefaultInstance().newXPath();

  /** RocksDB's jar bundles native libraries for 13 platforms. Only the common ones are shipped. */
  private static final String RARE_PLATFORMS = "{*.dll,*linux32*,*ppc64le*,*riscv64*,*s390x*}";

  /** Maven coordinates. */
  record Artifact(String group, String name, String version) {
    String purl(Path jar) {
      String suffix = MoreFiles.getNameWithoutExtension(jar).substring(baseName().length());
      return "pkg:maven/%s/%s@%s%s"
          .formatted(group, name, version, suffix.replaceFirst("^-", "?classifier="));
    }

    boolean isPawl() {
      return group.equals("io.pawl");
    }

    String baseName() {
      return name + "-" + version;
    }
  }

  /** Arguments: the distribution's directory, the repository, Pawl's version, and a class path. */
  public static void main(String[] args) throws Exception {
    Path home = Path.of(args[0]);
    Path lib = Files.createDirectories(home.resolve("lib"));
    Libraries libraries = new Libraries(lib, Path.of(args[1]).normalize(), args[2]);
    Map<Path, Object> components = new TreeMap<>();
    for (String entry : Splitter.on(':').split(args[3])) {
      Path jar = Path.of(entry);
      if (Files.isRegularFile(jar)) {
        components.put(jar.getFileName(), libraries.add(jar));
      }
    }
    Object sbom = libraries.sbom(List.copyOf(components.values()));
    Files.writeString(home.resolve("pawl-" + args[2] + ".cdx.json"), Json.write(sbom) + "\n");
  }

  /** Has no timestamp or serial number, which would differ between builds. */
  private Map<String, Object> sbom(List<Object> components) {
    Object pawl = ImmutableMap.of("type", "application", "name", "pawl", "version", pawlVersion);
    return ImmutableMap.of(
        "bomFormat",
        "CycloneDX",
        "specVersion",
        "1.6",
        "version",
        1,
        "metadata",
        Map.of("component", pawl),
        "components",
        components);
  }

  /** Copies a jar into {@code lib}, and returns its SBOM component. */
  private Map<String, Object> add(Path jar) throws Exception {
    Path copy = lib.resolve(jar.getFileName());
    Artifact artifact = identify(jar);
    if (artifact.isPawl()) {
      copyWithoutFileModes(jar, copy);
    } else {
      Files.copy(jar, copy);
    }
    ImmutableMap.Builder<String, Object> component =
        ImmutableMap.<String, Object>builder()
            .put("type", "library")
            .put("bom-ref", "lib/" + copy.getFileName())
            .put("group", artifact.group())
            .put("name", artifact.name())
            .put("version", artifact.version())
            .put("purl", artifact.purl(jar))
            .put("licenses", licenses(artifact));
    if (artifact.name().equals("rocksdbjni")) {
      removeRarePlatforms(copy);
      component.put("pedigree", Map.of("notes", "Removed the native libraries " + RARE_PLATFORMS));
    }
    String hash = MoreFiles.asByteSource(copy).hash(Hashing.sha256()).toString();
    return component
        .put("hashes", List.of(ImmutableMap.of("alg", "SHA-256", "content", hash)))
        .buildOrThrow();
  }

  /** Maven records each file's mode in the jar, which makes the jar depend on the umask. */
  private static void copyWithoutFileModes(Path jar, Path copy) throws IOException {
    try (var in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)));
        var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        ZipEntry plain = new ZipEntry(entry.getName());
        plain.setTimeLocal(entry.getTimeLocal());
        out.putNextEntry(plain);
        in.transferTo(out);
      }
    }
  }

  /** The zip file system copies the remaining entries without recompressing them. */
  private static void removeRarePlatforms(Path jar) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(jar);
        var rare = Files.newDirectoryStream(zip.getPath("/"), RARE_PLATFORMS)) {
      for (Path library : rare) {
        Files.delete(library);
      }
    }
  }

  private Artifact identify(Path jar) {
    if (jar.startsWith(repository)) {
      Path version = repository.relativize(jar).getParent();
      Path name = version.getParent();
      return new Artifact(
          name.getParent().toString().replace('/', '.'),
          name.getFileName().toString(),
          version.getFileName().toString());
    }
    String name = jar.getFileName().toString().replace("-" + pawlVersion + ".jar", "");
    checkState(name.startsWith("pawl-"), "%s is not in the repository %s.", jar, repository);
    return new Artifact("io.pawl", name, pawlVersion);
  }

  /** Returns the licenses that an artifact's POM declares or inherits. */
  private List<Object> licenses(Artifact artifact) throws Exception {
    if (artifact.isPawl()) {
      return List.of(Map.of("license", Map.of("id", "Apache-2.0")));
    }
    Path pom =
        repository.resolve(
            Path.of(
                artifact.group().replace('.', '/'),
                artifact.name(),
                artifact.version(),
                artifact.baseName() + ".pom"));
    Document project =
        DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(pom.toFile());
    List<Object> licenses = new ArrayList<>();
    for (Node name :
        XPATH.evaluateExpression("/project/licenses/license/name", project, XPathNodes.class)) {
      licenses.add(Map.of("license", Map.of("name", name.getTextContent().strip())));
    }
    if (!licenses.isEmpty()) {
      return licenses;
    }
    Artifact parent =
        new Artifact(
            XPATH.evaluate("/project/parent/groupId", project),
            XPATH.evaluate("/project/parent/artifactId", project),
            XPATH.evaluate("/project/parent/version", project));
    checkState(!parent.name().isEmpty(), "%s declares no license. Do not ship it.", pom);
    return licenses(parent);
  }
}
