// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.collect.Maps;
import io.pawl.secrets.features.transit.service.TransitKeyPath;
import io.pawl.secrets.features.transit.service.TransitKeyService;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The keys of a transit mount. */
public record TransitKeyRoutes(TransitKeyService keys) {
  private static final String KEY_TYPE = "aes256-gcm96";

  /** Unsupported features. Terraform reads every one of these fields. */
  private static final List<String> ALWAYS_FALSE =
      List.of(
          "allow_plaintext_backup",
          "derived",
          "exportable",
          "imported_key",
          "supports_derivation",
          "supports_signing");

  public void addTo(Routes routes) {
    routes.add("LIST", "{transit}/keys", call -> keys.list(call.mount()).map(VaultResponse::keys));
    routes.get("{transit}/keys/+", call -> keys.get(path(call)).map(TransitKeyRoutes::describe));
    routes.post(
        "{transit}/keys/+",
        call -> changed(Fields.read(call, fields -> create(path(call), fields))));
    routes.delete("{transit}/keys/+", call -> VaultResponse.noContent(keys.delete(path(call))));
    routes.post(
        "{transit}/keys/+/rotate",
        call -> changed(Fields.read(call, none -> keys.rotate(path(call)))));
    routes.post(
        "{transit}/keys/+/config",
        call -> changed(keys.configure(path(call), Fields.read(call, TransitKeyRoutes::update))));
    routes.post("{transit}/keys/+/trim", call -> trim(path(call), call));
  }

  private Operation<Response> trim(TransitKeyPath path, Call call) {
    long oldest = Fields.read(call, fields -> fields.number("min_available_version").orElse(0L));
    return changed(keys.trim(path, oldest));
  }

  static TransitKeyPath path(Call call) {
    return new TransitKeyPath(call.mount(), call.wildcard());
  }

  static void requireKeyType(Fields fields) {
    fields.require("type", KEY_TYPE);
  }

  private Operation<Optional<TransitKeyService.Description>> create(
      TransitKeyPath path, Fields fields) {
    requireKeyType(fields);
    return keys.create(path, fields.millis("auto_rotate_period").orElse(0L));
  }

  private static TransitKey.Update update(Fields fields) {
    return new TransitKey.Update(
        Optional.empty(),
        fields.number("min_decryption_version"),
        fields.number("min_encryption_version"),
        fields.flag("deletion_allowed"),
        fields.millis("auto_rotate_period"));
  }

  private static Operation<Response> changed(
      Operation<Optional<TransitKeyService.Description>> change) {
    return change.map(
        key ->
            key.map(TransitKeyRoutes::describe)
                .orElseGet(
                    () ->
                        VaultResponse.warnings(
                            List.of(
                                "The change was applied, but the key has since been deleted."))));
  }

  private static Response describe(TransitKeyService.Description description) {
    TransitKey key = description.key();
    Map<String, Object> data = new TreeMap<>();
    data.put("name", key.name().value());
    data.put("type", KEY_TYPE);
    data.put("keys", Maps.transformValues(description.createdAt(), MILLISECONDS::toSeconds));
    data.put("latest_version", key.latestVersion());
    data.put("min_available_version", key.minAvailableVersion());
    data.put("min_decryption_version", key.minDecryptionVersion());
    data.put("min_encryption_version", key.minEncryptionVersion());
    data.put("deletion_allowed", key.deletionAllowed());
    data.put("auto_rotate_period", MILLISECONDS.toSeconds(key.autoRotatePeriod()));
    data.put("supports_encryption", true);
    data.put("supports_decryption", true);
    ALWAYS_FALSE.forEach(field -> data.put(field, false));
    return VaultResponse.data(data);
  }
}
