// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.secrets.features.login.service.RoleService;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.AnnotationField;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.Warnings.Warned;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** {@code role/} below every mount of one login method. */
public record RoleRoutes<B extends Binding>(
    MountType method, Class<B> bindingType, Format<B> format) {
  private static final AnnotationField TOKEN_TYPE = new AnnotationField("token_type", "default");

  /** A role that was written with one of these names returns the setting under both. */
  private static final List<String> DEPRECATED_NAMES =
      List.of("policies", "ttl", "max_ttl", "period", "num_uses");

  /** The fields of a role that are specific to the method. */
  public interface Format<B> {
    /** Reads a binding. A field that the request omits keeps its current value. */
    B read(Fields fields, Optional<B> current);

    Map<String, ?> describe(B binding);

    /** The fields that have no effect, and are only read back. */
    default List<AnnotationField> annotationFields() {
      return List.of();
    }

    /** Fails if a role that is about to be written conflicts with the rest of the state. */
    default CompletableFuture<?> check(Mount mount, Role role, Context context) {
      return completedFuture(null);
    }

    /** What to tell the operator about a binding that is valid, but weak. */
    default Optional<String> warning(B binding) {
      return Optional.empty();
    }
  }

  public void addTo(Routes routes) {
    String directory = "{%s}/role".formatted(method);
    routes.add("LIST", directory, call -> RoleService.list(call.mount()).map(VaultResponse::keys));
    routes.get(
        directory + "/+", call -> RoleService.get(call.mount(), name(call)).map(this::describe));
    routes.post(directory + "/+", this::put);
    routes.delete(
        directory + "/+",
        call -> VaultResponse.noContent(RoleService.delete(call.mount(), name(call))));
  }

  public static RoleName name(Call call) {
    return RoleName.parse(call.wildcard());
  }

  private Operation<Response> put(Call call) {
    RoleName name = name(call);
    return RoleService.put(
            call.mount(),
            name,
            current -> Fields.read(call, fields -> read(name, fields, current)),
            (role, context) -> format.check(call.mount(), role, context))
        .map(this::stored);
  }

  private Response stored(Warned<Optional<Role>> stored) {
    List<String> warnings = new ArrayList<>(stored.warnings());
    stored
        .value()
        .flatMap(role -> format.warning(bindingType.cast(role.binding())))
        .ifPresent(warnings::add);
    return VaultResponse.warnings(warnings);
  }

  private Role read(RoleName name, Fields fields, Optional<Role> current) {
    fields.ignore("name", "role_name");
    return new Role(
        name,
        read(fields, current.map(Role::tokens).orElse(TokenSettings.DEFAULT)),
        format.read(fields, current.map(Role::binding).map(bindingType::cast)),
        annotate(fields, current.map(Role::annotations).orElse(Annotations.NONE)));
  }

  private static TokenSettings read(Fields fields, TokenSettings current) {
    fields.require(TOKEN_TYPE.name(), TOKEN_TYPE.defaultValue(), "service", "default-service");
    return new TokenSettings(
        ImmutableSortedSet.copyOf(setting("policies", fields::policies).orElse(current.policies())),
        setting("no_default_policy", fields::flag).orElse(current.omitsDefaultPolicy()),
        setting("ttl", fields::millis).orElse(current.ttl()),
        setting("max_ttl", fields::millis).orElse(current.maxTtl()),
        setting("explicit_max_ttl", fields::millis).orElse(current.explicitMaxTtl()),
        setting("period", fields::millis).orElse(current.period()),
        setting("num_uses", fields::number).orElse(current.maxUses()));
  }

  /** Reads both spellings of a token setting. As in Vault, the one with the prefix wins. */
  private static <T> Optional<T> setting(String name, Function<String, Optional<T>> reader) {
    Optional<T> deprecated = reader.apply(name);
    return reader.apply("token_" + name).or(() -> deprecated);
  }

  private Annotations annotate(Fields fields, Annotations current) {
    Annotations annotations = TOKEN_TYPE.read(fields).apply(current);
    for (AnnotationField field : format.annotationFields()) {
      annotations = field.read(fields).apply(annotations);
    }
    for (String name : DEPRECATED_NAMES) {
      if (fields.raw(name).isPresent()) {
        annotations = annotations.with(name, "token_" + name);
      } else if (fields.raw("token_" + name).isPresent()) {
        annotations = annotations.without(name);
      }
    }
    return annotations;
  }

  private Response describe(Role role) {
    TokenSettings tokens = role.tokens();
    Map<String, Object> data = new TreeMap<>(format.describe(bindingType.cast(role.binding())));
    data.put("token_policies", tokens.policies().stream().map(PolicyName::value).toList());
    data.put("token_no_default_policy", tokens.omitsDefaultPolicy());
    data.put("token_ttl", tokens.ttl() / 1000);
    data.put("token_max_ttl", tokens.maxTtl() / 1000);
    data.put("token_explicit_max_ttl", tokens.explicitMaxTtl() / 1000);
    data.put("token_period", tokens.period() / 1000);
    data.put("token_num_uses", tokens.maxUses());
    data.put("token_bound_cidrs", List.of());
    data.put(TOKEN_TYPE.name(), TOKEN_TYPE.valueIn(role.annotations()));
    for (AnnotationField field : format.annotationFields()) {
      data.put(field.name(), field.valueIn(role.annotations()));
    }
    for (String name : DEPRECATED_NAMES) {
      role.annotations()
          .get(name)
          .map(data::get)
          .filter(value -> !value.equals(0L) && !value.equals(List.of()))
          .ifPresent(value -> data.put(name, value));
    }
    return VaultResponse.data(data);
  }
}
