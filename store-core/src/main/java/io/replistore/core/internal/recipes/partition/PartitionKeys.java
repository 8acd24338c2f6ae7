package io.replistore.core.internal.recipes.partition;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionLease;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a group, and their values. Each value starts with a header, which lets one
 * transaction compare the count of all keys.
 *
 * <pre>
 * members/NAME   header, '+', limit (2), the participant's value
 * owners/00042   header, '/', NAME, '/', the participant's value
 * header         format (1), count (2)
 * NAME           LEASE-NUMBER; with an identity, '~' and its hash follow
 * </pre>
 *
 * <p>A member's value from 0.4.0 has '/' and no limit after the header. It stays until its lease
 * expires.
 */
public final class PartitionKeys {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 4;
  private static final int DIGITS = 5;
  private static final String MEMBERS = "members";
  private static final String OWNERS = "owners";
  private static final Pattern ANY_MEMBER_OR_OWNER =
      Pattern.compile(
          RecipeKind.PARTITIONS.anyName() + "/(?:" + MEMBERS + "|" + OWNERS + ")/[^/]+\\z");

  private final String name;
  private final int count;
  private final RecipeKeys group;
  private final RecipeKeys members;
  private final RecipeKeys owners;

  PartitionKeys(String name, int count) {
    this.name = name;
    this.count = count;
    group = RecipeKind.PARTITIONS.keys(name);
    members = group.inner(MEMBERS);
    owners = group.inner(OWNERS);
  }

  /** Whether {@code key} is a member key or an owner key of a group, in any namespace. */
  public static boolean isMemberOrOwner(String key) {
    return ANY_MEMBER_OR_OWNER.matcher(key).find();
  }

  String name() {
    return name;
  }

  int count() {
    return count;
  }

  KeyRange all() {
    return group.all();
  }

  RecipeKeys members() {
    return members;
  }

  KeyRange owners() {
    return owners.all();
  }

  Bytes ownerKey(int partition) {
    String digits = Integer.toString(partition);
    return owners.key("0".repeat(DIGITS - digits.length()) + digits);
  }

  /** The name in a member key; null for any other key. */
  @Nullable String memberIn(Bytes key) {
    return nameIn(members, key);
  }

  /** The partition of an owner key; -1 for any other key. */
  int partitionIn(Bytes key) {
    String digits = nameIn(owners, key);
    boolean isNumber =
        digits != null
            && digits.length() == DIGITS
            && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    return isNumber && Integer.parseInt(digits) < count ? Integer.parseInt(digits) : -1;
  }

  private static @Nullable String nameIn(RecipeKeys directory, Bytes key) {
    return key.startsWith(directory.directory())
        ? key.slice(directory.directory().length(), key.length()).utf8()
        : null;
  }

  private Bytes header(int last) {
    return Bytes.of(FORMAT, (byte) (count >> 8), (byte) count, (byte) last);
  }

  /** A key that has never been used. */
  Bytes newMemberKey(SessionLease lease, @Nullable String identity) {
    Bytes ticket = members.uniqueTicket(lease);
    return identity == null ? ticket : ticket.concat(Bytes.utf8(suffixOf(identity)));
  }

  /** How the names of members with {@code identity} end. The hash is short and has no slash. */
  static String suffixOf(String identity) {
    return "~" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
  }

  Bytes memberValue(int limit, Bytes value) {
    return header('+').concat(Bytes.of((byte) (limit >> 8), (byte) limit)).concat(value);
  }

  /** The limit in a member's value; {@link Shares#UNLIMITED} if it has none. */
  static int limitIn(KeyValue entry) {
    byte[] value = UnsafeBytes.array(entry.value());
    return value.length >= HEADER_BYTES + 2 && value[HEADER_BYTES - 1] == '+'
        ? (value[HEADER_BYTES] & 0xff) << 8 | (value[HEADER_BYTES + 1] & 0xff)
        : Shares.UNLIMITED;
  }

  Bytes ownerValue(String member, Bytes value) {
    return header('/').concat(Bytes.utf8(member + "/")).concat(value);
  }

  /** True if the group has keys, and all of them have this count. */
  Compare[] hasSameCount() {
    return new Compare[] {
      Compare.value(all()).isGreaterThan(header(0)), Compare.value(all()).isLessThan(header(0xff))
    };
  }

  /** The count in a key's value; 0 if something else has written the key. */
  static int countIn(KeyValue entry) {
    byte[] value = UnsafeBytes.array(entry.value());
    return value.length >= HEADER_BYTES && value[0] == FORMAT
        ? (value[1] & 0xff) << 8 | (value[2] & 0xff)
        : 0;
  }

  /** The member that an owner key names. */
  static String ownerIn(KeyValue entry) {
    int end = endOfName(entry);
    return entry.value().slice(Math.min(HEADER_BYTES, end), end).utf8();
  }

  static PartitionOwner ownerOf(KeyValue entry) {
    int length = entry.value().length();
    return new PartitionOwner(
        entry.value().slice(Math.min(endOfName(entry) + 1, length), length),
        new FencingToken(entry.createRevision().value()));
  }

  private static int endOfName(KeyValue entry) {
    byte[] value = UnsafeBytes.array(entry.value());
    int end = Math.min(HEADER_BYTES, value.length);
    while (end < value.length && value[end] != '/') {
      end++;
    }
    return end;
  }
}
