package io.replistore.gateway.auth;

import io.replistore.api.Bytes;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.gson.JsonArray;
import io.replistore.gateway.shaded.google.gson.JsonElement;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.google.gson.JsonParser;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The storage format of users and roles: JSON, to which later releases may add fields. The CLI does
 * not depend on the gateway, so its {@code EtcdUsers} also reads and writes this format.
 */
final class AuthCodec {
  private AuthCodec() {}

  static Bytes of(AuthState state) {
    JsonObject object = new JsonObject();
    object.addProperty("enabled", state.isOn());
    object.addProperty("revision", state.revision());
    object.addProperty("secret", base64(state.secret().toByteArray()));
    return bytes(object);
  }

  static AuthState state(Bytes stored) {
    JsonObject object = object(stored);
    return new AuthState(
        object.get("enabled").getAsBoolean(),
        object.get("revision").getAsLong(),
        Bytes.of(Base64.getDecoder().decode(object.get("secret").getAsString())));
  }

  static Bytes of(User user) {
    JsonObject object = new JsonObject();
    user.password().ifPresent(hash -> object.addProperty("password", hash));
    object.addProperty("since", user.since());
    JsonArray roles = new JsonArray();
    user.roles().forEach(roles::add);
    object.add("roles", roles);
    return bytes(object);
  }

  static User user(Bytes stored) {
    JsonObject object = object(stored);
    SortedSet<String> roles = new TreeSet<>();
    object.getAsJsonArray("roles").forEach(role -> roles.add(role.getAsString()));
    return new User(
        Optional.ofNullable(object.get("password")).map(JsonElement::getAsString),
        object.get("since").getAsLong(),
        roles);
  }

  static Bytes of(Role role) {
    JsonArray permissions = new JsonArray();
    for (Permission permission : role.permissions()) {
      JsonObject object = new JsonObject();
      object.addProperty("type", permission.getPermType().name());
      object.addProperty("key", base64(permission.getKey().toByteArray()));
      object.addProperty("range_end", base64(permission.getRangeEnd().toByteArray()));
      permissions.add(object);
    }
    JsonObject whole = new JsonObject();
    whole.add("permissions", permissions);
    return bytes(whole);
  }

  static Role role(Bytes stored) {
    List<Permission> permissions = new ArrayList<>();
    for (JsonElement element : object(stored).getAsJsonArray("permissions")) {
      JsonObject object = element.getAsJsonObject();
      permissions.add(
          Permission.newBuilder()
              .setPermType(Permission.Type.valueOf(object.get("type").getAsString()))
              .setKey(binary(object.get("key")))
              .setRangeEnd(binary(object.get("range_end")))
              .build());
    }
    return new Role(permissions);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static ByteString binary(JsonElement text) {
    return ByteString.copyFrom(Base64.getDecoder().decode(text.getAsString()));
  }

  private static Bytes bytes(JsonObject object) {
    return Bytes.utf8(object.toString());
  }

  private static JsonObject object(Bytes stored) {
    return JsonParser.parseString(stored.utf8()).getAsJsonObject();
  }
}
