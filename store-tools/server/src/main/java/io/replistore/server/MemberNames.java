package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.cluster.MemberId;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Maps member names to IDs. Members are often named after their hosts, with up to 253 characters,
 * but stored formats and the peer protocol allow 64. The mapping must never change, because the ID
 * is stored in the data directory.
 */
final class MemberNames {
  private static final int ID_LENGTH = 64;
  private static final int NAME_LENGTH_MAX = 253;
  private static final int HASH_BYTES = 8;

  private MemberNames() {}

  /** The name itself if it fits, or else its beginning and a hash of all of it. */
  static String id(String flag, String name) {
    if (name.length() <= ID_LENGTH) {
      return name;
    }
    if (name.length() > NAME_LENGTH_MAX || !name.matches("[\\w.-]+")) {
      throw Flags.invalid(
          flag,
          name,
          "a name of up to " + NAME_LENGTH_MAX + " letters, digits, dots, underscores or hyphens");
    }
    String hash = HexFormat.of().formatHex(sha256(name), 0, HASH_BYTES);
    return name.substring(0, ID_LENGTH - hash.length() - 1) + "-" + hash;
  }

  /** The names in {@code flags} that differ from their IDs. */
  static Map<MemberId, String> shortened(Flags flags) {
    Map<MemberId, String> names = new HashMap<>();
    addIfLong(names, "name", flags.text("name", ""));
    for (String member : flags.list("initial-cluster", "")) {
      addIfLong(names, "initial-cluster", member.split("=", 2)[0]);
    }
    return names;
  }

  private static void addIfLong(Map<MemberId, String> names, String flag, String name) {
    if (name.length() > ID_LENGTH) {
      names.put(MemberId.of(id(flag, name)), name);
    }
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
