package io.replistore.core.internal.recipes.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.error.InvalidArgumentException;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Where each kind of recipe has its keys, which is part of the stored format. Slashes in a name are
 * escaped, so one name's directory is never a prefix of another's:
 *
 * <pre>
 *   /coordination/lock/jobs%2Fnightly/32695410dcc0ca06-1
 *                 kind name           lease            ticket
 * </pre>
 */
public enum RecipeKind {
  SESSION("session", /* isHeld= */ true),
  LOCK("lock", /* isHeld= */ true),
  READ_WRITE_LOCK("rwlock", /* isHeld= */ true),
  SEMAPHORE("semaphore", /* isHeld= */ true),
  ELECTION("election", /* isHeld= */ true),
  PARTITIONS("partitions", /* isHeld= */ true),
  DOUBLE_BARRIER("double-barrier", /* isHeld= */ true),
  REGISTRY("registry", /* isHeld= */ true),
  QUEUE("queue", /* isHeld= */ true),
  PRIORITY_QUEUE("priority-queue", /* isHeld= */ true),
  DELAY_QUEUE("delay-queue", /* isHeld= */ true),
  BARRIER("barrier", /* isHeld= */ false),
  LATCH("latch", /* isHeld= */ false),
  COUNTER("counter", /* isHeld= */ false),
  SEQUENCE("sequence", /* isHeld= */ false),
  TOPIC("topic", /* isHeld= */ false),
  /** Where releases up to 0.5.0 copy the last valid values of a configuration. */
  CONFIG("config", /* isHeld= */ false),
  /** Has the values of configurations, which a role for all other recipes must not reveal. */
  CONFIG_HISTORY("/coordination-history/", "config", /* isHeld= */ false),
  JOB("job", /* isHeld= */ false),
  JOB_INSTANCE("job-instance", /* isHeld= */ false);

  private final String prefix;

  /**
   * Whether a session has keys here, attached to its lease, while it holds or waits for something.
   * A restore drops them, because their holders are gone.
   */
  private final boolean isHeld;

  RecipeKind(String directory, boolean isHeld) {
    this("/coordination/", directory, isHeld);
  }

  RecipeKind(String root, String directory, boolean isHeld) {
    this.prefix = root + directory + "/";
    this.isHeld = isHeld;
  }

  /** Whether the leased {@code key} is held by a session, in any namespace. */
  public static boolean isHeld(Bytes key) {
    String text = new String(UnsafeBytes.array(key), ISO_8859_1);
    return Arrays.stream(values()).anyMatch(kind -> kind.isHeld && text.contains(kind.prefix));
  }

  /** Whether {@code key} is in the directory of a recipe, in any namespace. */
  public static boolean isOfAnyRecipe(Bytes key) {
    String text = new String(UnsafeBytes.array(key), ISO_8859_1);
    return Arrays.stream(values()).anyMatch(kind -> text.contains(kind.prefix));
  }

  /**
   * The keys of the recipe with that name.
   *
   * @throws InvalidArgumentException if {@code name} is empty
   */
  public RecipeKeys keys(String name) {
    if (name.isEmpty()) {
      throw new InvalidArgumentException("name", name, "must not be empty");
    }
    return directory().inner(escaped(name));
  }

  /** The keys of the recipes whose names begin with {@code start}. */
  public KeyRange startingWith(String start) {
    return KeyRange.prefix(directory().key(escaped(start)));
  }

  /**
   * A regular expression for this kind's directory and one name in it. Search for the expression,
   * because a namespace may precede it.
   */
  public String anyName() {
    return Pattern.quote(prefix) + "[^/]+";
  }

  private static String escaped(String name) {
    return name.replace("%", "%25").replace("/", "%2F");
  }

  /** The keys of all recipes of this kind. */
  public KeyRange all() {
    return directory().all();
  }

  /** The name of the recipe that has {@code key}, which must be in {@link #all}. */
  public String nameOf(Bytes key) {
    String escaped = key.utf8().substring(prefix.length()).split("/", 2)[0];
    return escaped.replace("%2F", "/").replace("%25", "%");
  }

  RecipeKeys directory() {
    return new RecipeKeys(Bytes.utf8(prefix));
  }
}
