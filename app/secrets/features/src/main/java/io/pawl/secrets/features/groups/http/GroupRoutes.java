// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.http;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import io.pawl.secrets.features.groups.service.AliasService;
import io.pawl.secrets.features.groups.service.GroupRef;
import io.pawl.secrets.features.groups.service.GroupService;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupTable.Selector;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.Warnings.Warned;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/identity/group} and {@code /v1/identity/group-alias}. */
public record GroupRoutes(GroupService groups, AliasService aliases) {

  private record GroupBody(
      String id,
      String name,
      String type,
      List<String> policies,
      @Nullable Map<String, String> metadata,
      Object alias) {}

  private record AliasBody(
      String id,
      String name,
      String canonicalId,
      String mountAccessor,
      String mountPath,
      String mountType) {}

  public void addTo(Routes routes) {
    routes.post("/v1/" + GroupRef.GROUPS, call -> Fields.read(call, this::putGroup));
    for (Selector selector : List.of(Selector.ID, Selector.NAME)) {
      String directory = "/v1/" + GroupRef.directoryOf(selector);
      routes.add("LIST", directory, call -> groups.list(selector).map(VaultResponse::keys));
      routes.get(directory + "/+", call -> groups.get(ref(selector, call)).map(GroupRoutes::group));
      routes.post(directory + "/+", call -> putGroup(ref(selector, call), call));
      routes.delete(
          directory + "/+", call -> VaultResponse.noContent(groups.delete(ref(selector, call))));
    }
    routes.post(
        "/v1/" + GroupRef.LOOKUP,
        call ->
            Fields.read(call, this::lookUp)
                .map(found -> found.map(GroupRoutes::group).orElseGet(() -> Response.of(204))));
    addAliasesTo(routes);
  }

  private void addAliasesTo(Routes routes) {
    String directory = "/v1/" + GroupRef.directoryOf(Selector.ALIAS_ID);
    routes.post("/v1/" + GroupRef.ALIASES, call -> Fields.read(call, this::createAlias));
    routes.add("LIST", directory, call -> groups.list(Selector.ALIAS_ID).map(VaultResponse::keys));
    routes.get(
        directory + "/+",
        call ->
            groups
                .get(ref(Selector.ALIAS_ID, call))
                .map(GroupRoutes::alias)
                .map(VaultResponse::data));
    routes.post(directory + "/+", this::updateAlias);
    routes.delete(
        directory + "/+",
        call -> VaultResponse.noContent(aliases.delete(ref(Selector.ALIAS_ID, call))));
  }

  private static GroupRef ref(Selector selector, Call call) {
    return new GroupRef(selector, call.wildcard());
  }

  private Operation<Optional<GroupService.Found>> lookUp(Fields fields) {
    List<Operation<Optional<GroupService.Found>>> lookups = new ArrayList<>();
    for (Selector selector : Selector.values()) {
      fields
          .nonEmpty(Ascii.toLowerCase(selector.name()))
          .ifPresent(value -> lookups.add(groups.lookUp(new GroupRef(selector, value))));
    }
    fields
        .nonEmpty("alias_name")
        .ifPresent(
            name -> lookups.add(aliases.lookUp(name, fields.required("alias_mount_accessor"))));
    checkArgument(lookups.size() == 1, "Set exactly one of name, id, alias_id and alias_name.");
    return lookups.get(0);
  }

  private Operation<Response> putGroup(Fields fields) {
    GroupRef ref =
        fields
            .nonEmpty("id")
            .map(id -> new GroupRef(Selector.ID, id))
            .orElseGet(() -> new GroupRef(Selector.NAME, fields.required("name")));
    // An update has no warnings here: Terraform takes any body to mean that it created the group.
    return groups
        .put(GroupRef.GROUPS, ref, edit(ref, fields))
        .map(stored -> stored.value().isPresent() ? groupStored(stored) : Response.of(204));
  }

  private Operation<Response> putGroup(GroupRef ref, Call call) {
    return groups
        .put(ref.path(), ref, Fields.read(call, fields -> edit(ref, fields)))
        .map(GroupRoutes::groupStored);
  }

  private static GroupService.Edit edit(GroupRef ref, Fields fields) {
    fields.require("type", "external");
    // The permission for one name must not create a group with another.
    if (ref.selector() == Selector.NAME) {
      fields.require("name", ref.value());
    }
    return new GroupService.Edit(
        fields.nonEmpty("type").isPresent(),
        fields.nonEmpty("name"),
        fields.policies("policies"),
        fields.stringMap("metadata"));
  }

  private Operation<Response> createAlias(Fields fields) {
    return aliases
        .create(
            fields.required("name"),
            fields.required("mount_accessor"),
            fields.required("canonical_id"))
        .map(GroupRoutes::aliasStored);
  }

  private Operation<Response> updateAlias(Call call) {
    AliasService.Edit edit =
        Fields.read(
            call,
            fields ->
                new AliasService.Edit(
                    fields.nonEmpty("name"),
                    fields.nonEmpty("mount_accessor"),
                    fields.nonEmpty("canonical_id")));
    return aliases.update(ref(Selector.ALIAS_ID, call), edit).map(GroupRoutes::aliasStored);
  }

  private static Response groupStored(Warned<Optional<Group>> created) {
    return created
        .value()
        .map(
            group ->
                VaultResponse.data(
                    Map.of("id", group.id(), "name", group.name()), created.warnings()))
        .orElseGet(() -> VaultResponse.warnings(created.warnings()));
  }

  private static Response aliasStored(Group owner) {
    return VaultResponse.data(
        Map.of("id", owner.alias().orElseThrow().id(), "canonical_id", owner.id()));
  }

  private static Response group(GroupService.Found found) {
    Group group = found.group();
    return VaultResponse.data(
        new GroupBody(
            group.id(),
            group.name(),
            "external",
            group.policies().stream().map(PolicyName::value).toList(),
            group.metadata().isEmpty() ? null : group.metadata(),
            group.alias().isPresent() ? alias(found) : Map.of()));
  }

  private static AliasBody alias(GroupService.Found found) {
    Group.Alias alias = found.group().alias().orElseThrow();
    return new AliasBody(
        alias.id(),
        alias.name(),
        found.group().id(),
        found.method().map(Mount::accessor).orElse(""),
        alias.mountPath(),
        found.method().map(mount -> mount.type().name()).orElse(""));
  }
}
