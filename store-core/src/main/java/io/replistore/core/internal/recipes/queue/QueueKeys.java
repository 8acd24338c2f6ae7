package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key layout of a queue:
 *
 * <pre>
 *   .../added            counts the bounded adds; deleted by others, and when the queue is unused
 *   .../claim/ID         while an item is claimed, on the claimer's lease: NONCE INSTANCE
 *   .../item/ID          one for each item; its value is the item's {@link Deliveries}
 *   .../line/PLACE       on the lease of a waiting consumer, or of a worker: INSTANCE
 *   .../undeliverable/   the dead-letter queue, with the same layout
 *   .../value/ID         the payload of the item
 * </pre>
 *
 * <p>An item ID is the prefix of its {@link ItemOrder}, a revision stamp and a nonce.
 *
 * <p>Consumers watch the claims, the items and the line, which are adjacent, but not the values.
 */
public record QueueKeys(RecipeKeys keys) {
  /** How the nonce of a claim begins if a worker of 0.6.0 or later holds it. */
  static final String BY_WORKER = "w:";

  private static final String CLAIM = "claim/";
  private static final String ITEM = "item/";
  private static final String LINE = "line/";
  private static final String VALUE = "value/";
  private static final String ADDED = "added";
  private static final String DEAD_LETTERS = "undeliverable";

  private static final String ANY_QUEUE =
      Stream.of(RecipeKind.QUEUE, RecipeKind.PRIORITY_QUEUE, RecipeKind.DELAY_QUEUE)
          .map(RecipeKind::anyName)
          .collect(Collectors.joining("|", "(?:", ")/(?:" + DEAD_LETTERS + "/)*+"));
  private static final Pattern ANY_ADDED = Pattern.compile(ANY_QUEUE + ADDED + "\\z");
  private static final Pattern ANY_OF_ITEM =
      Pattern.compile(ANY_QUEUE + "(" + String.join("|", CLAIM, ITEM, VALUE) + ")");

  /** The kind of a watched key. */
  enum Part {
    CLAIM,
    ITEM,
    LINE
  }

  Bytes added() {
    return keys.key(ADDED);
  }

  Bytes claim(String id) {
    return keys.key(CLAIM + id);
  }

  Bytes item(String id) {
    return keys.key(ITEM + id);
  }

  Bytes line(String consumer) {
    return keys.key(LINE + consumer);
  }

  Bytes value(String id) {
    return keys.key(VALUE + id);
  }

  /** The directory sorts after {@link #followed}, where consumers expect only their own keys. */
  QueueKeys deadLetters() {
    return new QueueKeys(keys.inner(DEAD_LETTERS));
  }

  RecipeKeys claimDirectory() {
    return keys.inner("claim");
  }

  RecipeKeys itemDirectory() {
    return keys.inner("item");
  }

  KeyRange items() {
    return itemDirectory().all();
  }

  KeyRange values() {
    return keys.inner("value").all();
  }

  /** The range that consumers watch. */
  KeyRange followed() {
    return KeyRange.closedOpen(keys.key(CLAIM), keys.key("line0"));
  }

  /** The watched range without the line. */
  KeyRange claimsAndItems() {
    return KeyRange.closedOpen(keys.key(CLAIM), keys.key(LINE));
  }

  KeyRange line() {
    return keys.inner("line").all();
  }

  /** The operations that delete all keys of an item. */
  List<Op> completion(String id) {
    return List.of(Op.delete(item(id)), Op.delete(value(id)), Op.delete(claim(id)));
  }

  /**
   * Deletes {@link #added} if there is no item. A concurrent bounded add stays correct: the key's
   * version then counts all bounded adds since the queue was empty.
   */
  TxnRequest cleanUp() {
    return TxnRequest.when(Compare.exists(added()), Compare.notExists(items()))
        .then(Op.delete(added()));
  }

  /** As {@link #cleanUp()}, only for the transaction that removes the item {@code id}. */
  TxnRequest cleanUp(String id) {
    Bytes item = item(id);
    return TxnRequest.when(
            Compare.exists(added()),
            Compare.notExists(KeyRange.closedOpen(items().start(), item)),
            Compare.notExists(
                KeyRange.closedOpen(item.concat(Bytes.of((byte) 0)), keys.key("item0"))))
        .then(Op.delete(added()));
  }

  Part part(Bytes key) {
    String rest = keys.rest(key);
    return rest.startsWith(CLAIM) ? Part.CLAIM : rest.startsWith(ITEM) ? Part.ITEM : Part.LINE;
  }

  /** The item ID, or the consumer, in {@code key}. */
  String id(Bytes key) {
    String rest = keys.rest(key);
    return rest.substring(rest.indexOf('/') + 1);
  }

  /** Whether {@code key} counts the bounded adds of a queue, in any namespace. */
  public static boolean isAdded(String key) {
    return ANY_ADDED.matcher(key).find();
  }

  /** One of the keys of a queue item. All of them have the same {@code item}. */
  public record ItemKey(String item, boolean isValue) {
    /** Parses a key in any namespace; null if the key belongs to no item. */
    public static @Nullable ItemKey of(String key) {
      Matcher part = ANY_OF_ITEM.matcher(key);
      return part.find()
          ? new ItemKey(
              key.substring(0, part.start(1)) + "/" + key.substring(part.end(1)),
              part.group(1).equals(VALUE))
          : null;
    }
  }
}
