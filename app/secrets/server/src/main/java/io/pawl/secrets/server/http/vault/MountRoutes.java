// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.MountService;
import io.pawl.secrets.server.service.access.MountService.Endpoint;
import io.pawl.secrets.server.service.access.MountService.Target;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.Mount.Settings;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** {@code /v1/sys/mounts}, {@code /v1/sys/auth}, and the lookup with which KV clients start. */
public record MountRoutes(MountService mounts, List<MountType> types) {
  private static final Map<String, String> FORMER_TYPE_NAMES = Map.of("generic", "kv");

  private static final AnnotationField TOKEN_TYPE =
      new AnnotationField("token_type", "default-service");
  private static final AnnotationField VISIBILITY = new AnnotationField(Mount.VISIBILITY, "");

  /** Vault's {@code local} flag. It has no effect, because clusters do not replicate to others. */
  private static final AnnotationField LOCAL = new AnnotationField("local", "false");

  /** Terraform configurations repeat the mount's type among its options, where it has no effect. */
  private static final String TYPE_OPTION = "options.type";

  /** What anyone may know about an advertised login method. */
  private record Summary(String type, String description) {}

  private record Description(
      String type,
      String accessor,
      String description,
      Config config,
      @Nullable Map<String, String> options,
      boolean local,
      boolean sealWrap,
      boolean externalEntropyAccess) {
    static Description of(Mount mount) {
      MountType type = mount.type();
      Map<String, String> options = new TreeMap<>();
      if (type.version() != 0) {
        options.put("version", Integer.toString(type.version()));
      }
      mount.settings().annotations().get(TYPE_OPTION).ifPresent(name -> options.put("type", name));
      return of(
          type.name(),
          mount.accessor(),
          mount.settings(),
          type.isLoginMethod(),
          options.isEmpty() ? null : options);
    }

    static Description of(
        String type,
        String accessor,
        Settings settings,
        boolean isLogin,
        @Nullable Map<String, String> options) {
      Annotations annotations = settings.annotations();
      return new Description(
          type,
          accessor,
          settings.description(),
          new Config(
              MILLISECONDS.toSeconds(settings.defaultTtl()),
              MILLISECONDS.toSeconds(settings.maxTtl()),
              false,
              isLogin ? Optional.of(TOKEN_TYPE.valueIn(annotations)) : Optional.empty(),
              annotations.get(VISIBILITY.name())),
          options,
          Boolean.parseBoolean(LOCAL.valueIn(annotations)),
          false,
          false);
    }
  }

  private record Options(Optional<Long> version, Optional<String> type) {
    Settings annotate(Settings old) {
      return type.map(name -> old.with(old.annotations().with(TYPE_OPTION, name))).orElse(old);
    }
  }

  private record Config(
      long defaultLeaseTtl,
      long maxLeaseTtl,
      boolean forceNoCache,
      Optional<String> tokenType,
      Optional<String> listingVisibility) {}

  public void addTo(Routes routes) {
    for (Endpoint endpoint : Endpoint.values()) {
      String root = "/v1/" + endpoint.path();
      routes.get(root, call -> mounts.list(endpoint).map(all -> listing(endpoint, all)));
      routes.get(
          root + "/*/tune",
          call -> mounts.getTuning(target(endpoint, call)).map(MountRoutes::tuning));
      routes.post(root + "/*/tune", call -> tune(target(endpoint, call), call));
      routes.get(
          root + "/*", call -> mounts.get(target(endpoint, call)).map(MountRoutes::describe));
      routes.post(
          root + "/*", call -> Fields.read(call, fields -> add(target(endpoint, call), fields)));
      routes.delete(
          root + "/*", call -> VaultResponse.noContent(mounts.remove(target(endpoint, call))));
    }
    routes.get(
        "/v1/sys/internal/ui/mounts",
        call -> mounts.visible(call.presentsToken()).map(MountRoutes::visible));
    routes.get(
        "/v1/sys/internal/ui/mounts/*",
        call -> mounts.covering(call.wildcard()).map(MountRoutes::describeWithPath));
  }

  private static Target target(Endpoint endpoint, Call call) {
    return new Target(endpoint, CharMatcher.is('/').trimTrailingFrom(call.wildcard()));
  }

  private Operation<Response> add(Target target, Fields fields) {
    Annotations local =
        LOCAL.set(Annotations.NONE, fields.flag(LOCAL.name()).orElse(false).toString());
    Options options = fields.object("options", this::options);
    Settings described = description(fields).apply(options.annotate(Settings.UNSET.with(local)));
    Settings settings = fields.object("config", MountRoutes::config).apply(described);
    String name = fields.required("type");
    MountType type = type(FORMER_TYPE_NAMES.getOrDefault(name, name), options.version().orElse(1L));
    return VaultResponse.noContent(mounts.add(target, type, settings));
  }

  private Operation<Response> tune(Target target, Call call) {
    UnaryOperator<Mount> change =
        Fields.read(
            call,
            fields -> {
              Options options = fields.object("options", this::options);
              var settings = description(fields).andThen(config(fields)).andThen(options::annotate);
              return mount ->
                  new Mount(
                      mount.path(),
                      mount.id(),
                      options
                          .version()
                          .map(number -> withVersion(mount.type(), number))
                          .orElse(mount.type()),
                      settings.apply(mount.settings()));
            });
    return VaultResponse.noContent(mounts.tune(target, change));
  }

  private Options options(Fields fields) {
    Optional<Long> version = fields.number("version").filter(number -> number != 0);
    version.ifPresent(
        number ->
            checkArgument(
                types.stream().anyMatch(type -> type.version() == number),
                "No type has version %s.",
                number));
    return new Options(version, fields.nonEmpty("type"));
  }

  /** Looks up a mount type. A version in the name, as in {@code kv-v2}, overrides the option. */
  private MountType type(String name, long version) {
    for (MountType type : types) {
      if (name.equals(fullName(type))) {
        return type;
      }
      if (name.equals(type.name())) {
        return withVersion(type, version);
      }
    }
    throw new IllegalArgumentException(
        "Pawl supports only the types %s."
            .formatted(String.join(", ", Lists.transform(types, MountRoutes::fullName))));
  }

  private static String fullName(MountType type) {
    return type.version() == 0 ? type.name() : type.name() + "-v" + type.version();
  }

  private MountType withVersion(MountType base, long version) {
    return types.stream()
        .filter(type -> type.name().equals(base.name()) && type.version() == version)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "The type %s has no version %s.".formatted(base.name(), version)));
  }

  private static UnaryOperator<Settings> description(Fields fields) {
    Optional<String> text = fields.string("description");
    return old -> text.map(old::withDescription).orElse(old);
  }

  private static UnaryOperator<Settings> config(Fields fields) {
    fields.require(TOKEN_TYPE.name(), TOKEN_TYPE.defaultValue(), "service");
    fields.require(VISIBILITY.name(), "hidden", "unauth");
    var annotate = TOKEN_TYPE.read(fields).andThen(VISIBILITY.read(fields));
    Optional<Long> defaultTtl = ttl(fields, "default_lease_ttl");
    Optional<Long> maxTtl = ttl(fields, "max_lease_ttl");
    return old ->
        new Settings(
            old.description(),
            defaultTtl.orElse(old.defaultTtl()),
            maxTtl.orElse(old.maxTtl()),
            old.values(),
            annotate.apply(old.annotations()));
  }

  /** An empty string leaves a TTL unchanged, and {@code system} resets it. */
  private static Optional<Long> ttl(Fields fields, String name) {
    return fields
        .nonEmpty(name)
        .flatMap(text -> text.equals("system") ? Optional.of(0L) : fields.millis(name));
  }

  private static Response listing(Endpoint endpoint, List<Mount> all) {
    Map<String, Description> byPath = new TreeMap<>();
    if (endpoint == Endpoint.AUTH) {
      byPath.put("cert/", Description.of("cert", "auth_cert_00000000", Settings.UNSET, true, null));
    }
    all.forEach(mount -> byPath.put(listedPath(mount), Description.of(mount)));
    return VaultResponse.dataAlsoAtTopLevel(byPath);
  }

  private static Response visible(MountService.Visible visible) {
    Map<String, Object> methods = new TreeMap<>();
    Map<String, Object> engines = new TreeMap<>();
    for (Mount mount : visible.advertised()) {
      methods.put(
          listedPath(mount), new Summary(mount.type().name(), mount.settings().description()));
    }
    for (Mount mount : visible.accessible()) {
      Map<String, Object> section = mount.type().isLoginMethod() ? methods : engines;
      section.put(listedPath(mount), Description.of(mount));
    }
    return VaultResponse.data(Map.of("auth", methods, "secret", engines));
  }

  private static String listedPath(Mount mount) {
    return mount.type().isLoginMethod()
        ? mount.path().substring(Mount.AUTH.length())
        : mount.path();
  }

  private static Response describe(Mount mount) {
    return VaultResponse.dataAlsoAtTopLevel(Json.fields(Description.of(mount)));
  }

  private static Response describeWithPath(Mount mount) {
    Map<String, @Nullable Object> data = new LinkedHashMap<>(Json.fields(Description.of(mount)));
    data.put("path", listedPath(mount));
    return VaultResponse.data(data);
  }

  /** Renders a mount's tunable settings, with unset TTLs replaced by their effective defaults. */
  private static Response tuning(Mount mount) {
    Description description = Description.of(mount);
    Map<String, @Nullable Object> data = new LinkedHashMap<>(Json.fields(description.config()));
    List.of("default_lease_ttl", "max_lease_ttl")
        .forEach(ttl -> data.replace(ttl, 0L, MILLISECONDS.toSeconds(Lifetime.DEFAULT_TTL)));
    data.put("description", description.description());
    data.put("options", description.options());
    return VaultResponse.dataAlsoAtTopLevel(data);
  }
}
