// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import com.google.common.collect.Iterables;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.PolicyService;
import io.pawl.secrets.server.service.access.PolicyService.Endpoint;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code /v1/sys/policies/acl}, the older {@code /v1/sys/policy}, and a token's capabilities. */
public record PolicyRoutes(PolicyService policies) {
  public void addTo(Routes routes) {
    for (Endpoint endpoint : Endpoint.values()) {
      String directory = "/v1/" + endpoint.path();
      routes.add("LIST", directory.substring(0, directory.length() - 1), call -> list(endpoint));
      routes.get(directory + "*", call -> get(endpoint, name(call)));
      routes.post(directory + "*", call -> put(endpoint, call));
      routes.delete(
          directory + "*", call -> VaultResponse.noContent(policies.delete(endpoint, name(call))));
    }
    routes.get("/v1/sys/policy", call -> list(Endpoint.LEGACY));
    for (String suffix : List.of("", "-accessor", "-self")) {
      routes.post(
          "/v1/sys/capabilities" + suffix,
          call -> Fields.read(call, fields -> capabilities(call, fields)));
    }
  }

  private static PolicyName name(Call call) {
    return PolicyName.parse(call.wildcard());
  }

  private Operation<Response> list(Endpoint endpoint) {
    return policies
        .list(endpoint)
        .map(names -> respond(endpoint, Map.of("keys", names, "policies", names)));
  }

  private Operation<Response> get(Endpoint endpoint, PolicyName name) {
    String field = endpoint == Endpoint.LEGACY ? "rules" : "policy";
    return policies
        .get(endpoint, name)
        .map(source -> respond(endpoint, Map.of("name", name.value(), field, source)));
  }

  private static Response respond(Endpoint endpoint, Map<String, ?> data) {
    return endpoint == Endpoint.LEGACY
        ? VaultResponse.dataAlsoAtTopLevel(data)
        : VaultResponse.data(data);
  }

  private Operation<Response> put(Endpoint endpoint, Call call) {
    String source =
        Fields.read(
            call,
            fields -> {
              fields.ignore("name");
              return fields.nonEmpty("rules").orElseGet(() -> fields.required("policy"));
            });
    return VaultResponse.noContent(policies.put(endpoint, PolicyParser.parse(name(call), source)));
  }

  private Operation<Response> capabilities(Call call, Fields fields) {
    List<String> paths = fields.strings("paths").or(() -> fields.strings("path")).orElse(List.of());
    return policies
        .capabilities(TokenRoutes.subject(call, fields).ref(), paths)
        .map(
            byPath -> {
              Map<String, List<String>> data = new LinkedHashMap<>(byPath);
              if (byPath.size() == 1) {
                data.put("capabilities", Iterables.getOnlyElement(byPath.values()));
              }
              return VaultResponse.dataAlsoAtTopLevel(data);
            });
  }
}
