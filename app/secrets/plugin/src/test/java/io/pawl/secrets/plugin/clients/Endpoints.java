// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import io.pawl.core.internal.protocol.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests of {@link PolicyDifferentialTest}, grouped by the path that policies refer to. */
final class Endpoints {
  /** Besides ordinary names, one with characters that are wildcards elsewhere in a pattern. */
  private static final List<String> NAMES = List.of("a", "a/b", "a/b/c", "ab/+c/d*e");

  private static final String MOUNT_LOOKUP = "sys/internal/ui/mounts/";
  private static final Map<String, ?> SECRET = Map.of("data", Map.of("key", "value"));
  private static final Map<String, ?> KV1 = Map.of("type", "kv");
  private static final Map<String, ?> KV2 = Map.of("type", "kv-v2");
  private static final Map<String, ?> APPROLE = Map.of("type", "approle");

  /** Run once, as root. */
  static final List<Request> MOUNTS =
      List.of(
          post("sys/mounts/kv2", KV2),
          post("sys/mounts/team/kv1", KV1),
          post("sys/auth/roles", APPROLE));

  private Endpoints() {}

  record Request(String method, String path, String body) {
    @Override
    public String toString() {
      return String.join(" ", method, path, body);
    }
  }

  /**
   * Requests that concern one path.
   *
   * @param reset run as root, these establish the state that each of the requests starts from
   */
  record Endpoint(String path, List<Request> reset, List<Request> requests) {
    boolean isMountLookup() {
      return requests.get(0).path().startsWith(MOUNT_LOOKUP);
    }

    /** What the requests are authorized as a listing of, without its trailing slash. */
    Optional<String> directory() {
      return requests.get(0).method().equals("LIST") || isMountLookup()
          ? Optional.of(path.substring(0, path.lastIndexOf('/')))
          : Optional.empty();
    }

    @Override
    public String toString() {
      return path + " after " + reset;
    }
  }

  static List<Endpoint> secrets() {
    List<Endpoint> all = new ArrayList<>();
    for (String name : NAMES) {
      String data = "kv2/data/" + name;
      String metadata = "kv2/metadata/" + name;
      String flat = "team/kv1/" + name;
      Map<String, ?> settings = Map.of("max_versions", 3);
      for (Request reset : List.of(post(data, SECRET), delete(metadata))) {
        all.add(endpoint(reset, get(data), post(data, SECRET), patch(data, SECRET), delete(data)));
        all.add(
            endpoint(
                reset,
                get(metadata),
                post(metadata, settings),
                patch(metadata, settings),
                delete(metadata)));
      }
      all.addAll(resource(flat, SECRET));
    }
    for (String verb : List.of("delete", "undelete", "destroy")) {
      Request mark = post("kv2/%s/a".formatted(verb), Map.of("versions", List.of(1)));
      all.add(endpoint(post("kv2/data/a", SECRET), mark));
    }
    all.add(stateless(get("kv2/config"), post("kv2/config", Map.of("max_versions", 0))));
    return all;
  }

  static List<Endpoint> directories() {
    List<Endpoint> all = new ArrayList<>();
    for (String directory : List.of("", "/a", "/a/b", "/ab/+c")) {
      all.add(listing(post("kv2/data" + directory + "/z", SECRET), "kv2/metadata" + directory));
      all.add(listing(post("team/kv1" + directory + "/z", SECRET), "team/kv1" + directory));
    }
    return all;
  }

  static List<Endpoint> tokens() {
    return List.of(
        creation("auth/token/create"),
        creation("auth/token/create-orphan"),
        stateless(new Request("LIST", "auth/token/accessors/", "")),
        stateless(get("auth/token/lookup-self")),
        stateless(post("auth/token/renew-self", Map.of())),
        stateless(post("auth/token/lookup", Map.of("token", "unknown"))),
        stateless(post("auth/token/renew", Map.of("token", "unknown"))),
        stateless(post("auth/token/revoke", Map.of("token", "unknown"))),
        stateless(post("auth/token/lookup-accessor", Map.of("accessor", "unknown"))));
  }

  static List<Endpoint> administration() {
    List<Endpoint> all = new ArrayList<>();
    Map<String, ?> policy = Map.of("policy", "# Grants nothing.");
    for (String directory : List.of("sys/policies/acl", "sys/policy")) {
      all.addAll(resource(directory + "/spare", policy));
      all.add(listing(post(directory + "/spare", policy), directory));
    }
    Map<String, ?> tuning = Map.of("description", "tuned");
    for (String path : List.of("sys/mounts/team/kv1/tune", "sys/auth/roles/tune")) {
      all.add(stateless(get(path), post(path, tuning)));
    }
    all.add(mount("sys/mounts/spare", KV1));
    all.add(mount("sys/auth/spare", APPROLE));
    Stream.of("sys/mounts", "sys/auth", "sys/mounts/kv2", "sys/auth/roles")
        .forEach(path -> all.add(stateless(get(path))));
    for (String path : List.of("kv2/a", "team/kv1/a")) {
      all.add(new Endpoint(path, List.of(), List.of(get(MOUNT_LOOKUP + path))));
    }
    return all;
  }

  static List<Endpoint> roles() {
    String role = "auth/roles/role/web";
    Map<String, ?> settings = Map.of("token_ttl", 60);
    List<Endpoint> all = new ArrayList<>(resource(role, settings));
    all.add(listing(post(role, settings), "auth/roles/role"));
    all.add(endpoint(post(role, settings), get(role + "/role-id")));
    all.add(endpoint(post(role, settings), post(role + "/secret-id", Map.of())));
    return all;
  }

  /** Once where the resource exists and once where it does not, to tell create from update. */
  private static List<Endpoint> resource(String path, Map<String, ?> body) {
    return Stream.of(post(path, body), delete(path))
        .map(reset -> endpoint(reset, get(path), post(path, body), delete(path)))
        .toList();
  }

  private static Endpoint mount(String path, Map<String, ?> body) {
    return endpoint(delete(path), post(path, body), delete(path));
  }

  private static Endpoint listing(Request reset, String directory) {
    return endpoint(
        reset,
        new Request("LIST", directory + "/", ""),
        new Request("LIST", directory, ""),
        get(directory + "?list=true"));
  }

  private static Endpoint creation(String path) {
    return stateless(
        Stream.<Map<String, ?>>of(
                Map.of(),
                Map.of("policies", List.of("generated-0")),
                Map.of("policies", List.of("foreign")),
                Map.of("policies", List.of("default")),
                Map.of("policies", List.of("root")),
                Map.of("no_default_policy", true),
                Map.of("policies", List.of("default", "generated-0"), "no_default_policy", true),
                Map.of("no_parent", true),
                Map.of("period", "1h"))
            .map(body -> post(path, body))
            .toArray(Request[]::new));
  }

  private static Endpoint endpoint(Request reset, Request... requests) {
    return new Endpoint(requests[0].path(), List.of(reset), List.of(requests));
  }

  private static Endpoint stateless(Request... requests) {
    return new Endpoint(requests[0].path(), List.of(), List.of(requests));
  }

  static Request post(String path, Map<String, ?> body) {
    return new Request("POST", path, Json.write(body));
  }

  private static Request patch(String path, Map<String, ?> body) {
    return new Request("PATCH", path, Json.write(body));
  }

  private static Request get(String path) {
    return new Request("GET", path, "");
  }

  private static Request delete(String path) {
    return new Request("DELETE", path, "");
  }
}
