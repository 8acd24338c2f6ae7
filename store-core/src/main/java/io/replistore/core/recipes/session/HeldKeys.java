package io.replistore.core.recipes.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.util.regex.Pattern;

/**
 * Recognizes the keys that a session has while it holds or waits for something. They are attached
 * to its lease and vanish with it; all other recipe keys have no lease.
 */
public final class HeldKeys {
  /** In a namespace, the namespace's prefix comes first. */
  private static final Pattern HELD =
      Pattern.compile(
          RecipeKeys.ROOT
              + "(session|lock|rwlock|semaphore|election|partitions|double-barrier|registry"
              + "|queue|priority-queue|delay-queue)/");

  private HeldKeys() {}

  /** Whether the leased {@code key} is one of them. */
  public static boolean contains(Bytes key) {
    return HELD.matcher(new String(UnsafeBytes.array(key), ISO_8859_1)).find();
  }
}
