package io.replistore.cli;

import static io.replistore.cli.MalformedException.check;

import io.replistore.api.Bytes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Users and roles as etcd stores them, and their conversion from and to the reserved keys of the
 * gateway. The gateway's {@code AuthCodec} defines that stored format.
 */
final class EtcdUsers {
  /** The first key that the gateway hides from its clients. */
  static final Bytes RESERVED = Bytes.of(HexFormat.of().parseHex("ff".repeat(32)));

  private static final Bytes STATE = RESERVED.concat(Bytes.utf8("auth/state"));
  private static final Bytes USER = RESERVED.concat(Bytes.utf8("auth/user/"));
  private static final Bytes ROLE = RESERVED.concat(Bytes.utf8("auth/role/"));

  private static final Bytes ENABLED = Bytes.utf8("authEnabled");
  private static final Bytes REVISION = Bytes.utf8("authRevision");
  private static final Bytes ROOT = Bytes.utf8("root");
  private static final List<String> PERMISSION_TYPES = List.of("READ", "WRITE", "READWRITE");

  /** The hashes that the gateway verifies: cost factors 4 to 14. */
  private static final Pattern BCRYPT =
      Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-4])\\$[./A-Za-z0-9]{53}");

  /** Names and their {@code authpb.User} or {@code authpb.Role}. */
  private final SortedMap<Bytes, Bytes> users = new TreeMap<>();

  private final SortedMap<Bytes, Bytes> roles = new TreeMap<>();
  private final List<Bytes> lostPasswords = new ArrayList<>();
  private boolean isEnabled;
  private long revision = 1;

  static EtcdUsers read(BoltReader database) {
    EtcdUsers all = new EtcdUsers();
    database.forEach(EtcdSchema.AUTH, (key, value) -> all.readState(key, database.read(value)));
    database.forEach(EtcdSchema.USERS, (name, value) -> all.users.put(name, database.read(value)));
    database.forEach(EtcdSchema.ROLES, (name, value) -> all.roles.put(name, database.read(value)));
    check(!all.isEnabled || all.users.containsKey(ROOT), "authentication is enabled without root");
    return all;
  }

  private void readState(Bytes key, Bytes value) {
    if (key.equals(ENABLED)) {
      check(value.length() == 1 && (value.at(0) & ~1) == 0, "authEnabled is malformed");
      isEnabled = value.at(0) == 1;
    } else {
      // A damaged "authEnabled" must not leave the store open.
      check(key.equals(REVISION) && value.length() == Long.BYTES, "the auth state is malformed");
      revision = Math.max(1, value.asReadOnlyBuffer().getLong());
    }
  }

  int users() {
    return users.size();
  }

  int roles() {
    return roles.size();
  }

  boolean isEnabled() {
    return isEnabled;
  }

  /**
   * The reserved keys for the gateway. What it cannot use is passed to {@code rejected}, and what
   * is omitted to {@code warnings}.
   */
  SortedMap<Bytes, Bytes> toKeys(Consumer<String> rejected, Consumer<String> warnings) {
    SortedMap<Bytes, Bytes> keys = new TreeMap<>();
    if (users.isEmpty() && roles.isEmpty()) {
      return keys;
    }
    // All members must restore the same bytes, so the first login creates the secret for tokens.
    keys.put(
        STATE,
        bytes(object().put("enabled", isEnabled).put("revision", revision).put("secret", "")));
    users.forEach((name, user) -> keys.put(USER.concat(name), userToJson(name, user, rejected)));
    roles.forEach(
        (name, role) -> keys.put(ROLE.concat(name), roleToJson(name, role, rejected, warnings)));
    return keys;
  }

  private static Proto parse(String kind, Bytes name, Bytes record, Consumer<String> rejected) {
    Proto fields = Proto.parse(record);
    check(fields.bytes(1).equals(name), "a " + kind + " is malformed");
    if (!isUtf8(name)) {
      rejected.accept(kind + " " + name + " has a name that is not UTF-8; delete it");
    }
    return fields;
  }

  private static boolean isUtf8(Bytes name) {
    return Bytes.utf8(name.utf8()).equals(name);
  }

  private Bytes userToJson(Bytes name, Bytes record, Consumer<String> rejected) {
    Proto user = parse("user", name, record, rejected);
    ObjectNode json = object();
    boolean hasPassword = Proto.parse(user.bytes(4)).number(1) == 0;
    if (hasPassword) {
      String hash = user.bytes(2).utf8();
      if (!hash.isEmpty() && !BCRYPT.matcher(hash).matches()) {
        rejected.accept(
            "user "
                + name
                + " has no bcrypt hash with a cost of 4 to 14; set the password again with a"
                + " lower --bcrypt-cost");
      }
      json.put("password", hash);
    }
    ArrayNode granted = json.put("since", revision).putArray("roles");
    // Decoding a name that is not UTF-8 could yield the name of another role.
    user.repeated(3).stream().filter(EtcdUsers::isUtf8).forEach(role -> granted.add(role.utf8()));
    return bytes(json);
  }

  private static Bytes roleToJson(
      Bytes name, Bytes record, Consumer<String> rejected, Consumer<String> warnings) {
    ObjectNode json = object();
    ArrayNode permissions = json.putArray("permissions");
    for (Bytes encoded : parse("role", name, record, rejected).repeated(2)) {
      Proto permission = Proto.parse(encoded);
      long type = permission.number(1);
      check(type >= 0 && type < PERMISSION_TYPES.size(), "a permission is malformed");
      Bytes key = permission.bytes(2);
      Bytes end = permission.bytes(3);
      // etcd orders the empty key after all others, but the gateway orders it first.
      if (key.isEmpty()) {
        warnings.accept(
            "role "
                + name
                + " has a permission with an empty key, which grants nothing in etcd and is not migrated");
      } else {
        permissions
            .addObject()
            .put("type", PERMISSION_TYPES.get((int) type))
            .put("key", base64(key))
            .put("range_end", base64(end));
      }
    }
    return bytes(json);
  }

  /** Whether {@code key} enables authentication for a gateway on a namespace. */
  static boolean protectsNamespace(Bytes key, Bytes value) {
    int start = key.length() - STATE.length();
    // Not parsed, because a client can store anything under such a key.
    return start > 0
        && key.slice(start, key.length()).equals(STATE)
        && value.utf8().contains("\"enabled\":true");
  }

  /** Adds a reserved key of the gateway. Returns false if it is not about authentication. */
  boolean addKey(Bytes key, Bytes value) {
    if (key.equals(STATE)) {
      JsonNode state = json(value);
      isEnabled = state.required("enabled").asBoolean();
      revision = state.required("revision").asLong();
    } else if (key.startsWith(USER)) {
      Bytes name = key.slice(USER.length(), key.length());
      users.put(name, userToProto(name, json(value)));
    } else if (key.startsWith(ROLE)) {
      Bytes name = key.slice(ROLE.length(), key.length());
      roles.put(name, roleToProto(name, json(value)));
    } else {
      return false;
    }
    return true;
  }

  private Bytes userToProto(Bytes name, JsonNode json) {
    Proto user = new Proto().add(1, name);
    String hash = json.path("password").asString("");
    if (BCRYPT.matcher(hash).matches()) {
      user.add(2, Bytes.utf8(hash));
    } else if (!hash.isEmpty()) {
      // Without a hash, etcd rejects every password until a new one is set.
      lostPasswords.add(name);
    }
    json.required("roles")
        .valueStream()
        .map(role -> Bytes.utf8(role.asString()))
        .sorted()
        .forEach(role -> user.add(3, role));
    return user.add(4, new Proto().add(1, json.has("password") ? 0 : 1).encode()).encode();
  }

  private static Bytes roleToProto(Bytes name, JsonNode json) {
    Proto role = new Proto().add(1, name);
    for (JsonNode permission : json.required("permissions")) {
      role.add(
          2,
          new Proto()
              .add(1, PERMISSION_TYPES.indexOf(permission.required("type").asString()))
              .add(2, binary(permission.required("key")))
              .add(3, binary(permission.required("range_end")))
              .encode());
    }
    return role.encode();
  }

  /** The users whose password hash etcd cannot verify. */
  List<Bytes> lostPasswords() {
    return lostPasswords;
  }

  /** Whether etcd would require a login that root cannot perform. */
  boolean locksOutRoot() {
    return isEnabled && lostPasswords.contains(ROOT);
  }

  void disable() {
    isEnabled = false;
  }

  void writeTo(BoltWriter database) {
    Bytes enabled = Bytes.of((byte) (isEnabled ? 1 : 0));
    database.bucket(
        EtcdSchema.AUTH, Map.of(ENABLED, enabled, REVISION, EtcdSchema.bigEndian(revision)));
    database.bucket(EtcdSchema.USERS, users);
    database.bucket(EtcdSchema.ROLES, roles);
  }

  private static ObjectNode object() {
    return JsonMapper.shared().createObjectNode();
  }

  private static JsonNode json(Bytes value) {
    return JsonMapper.shared().readTree(value.toByteArray());
  }

  private static Bytes bytes(JsonNode json) {
    return Bytes.utf8(JsonMapper.shared().writeValueAsString(json));
  }

  private static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static Bytes binary(JsonNode text) {
    return Bytes.of(Base64.getDecoder().decode(text.asString()));
  }
}
