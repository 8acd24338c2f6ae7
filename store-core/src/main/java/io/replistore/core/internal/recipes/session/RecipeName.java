package io.replistore.core.internal.recipes.session;

import io.replistore.api.Bytes;
import io.replistore.api.internal.MessageText;
import java.util.Locale;

/** Names a recipe in messages. It is derived from a key, so that holds need not carry it. */
public final class RecipeName {
  private RecipeName() {}

  /** The recipe that has {@code key}, such as {@code lock "jobs/nightly"}. */
  public static String of(Bytes key) {
    for (RecipeKind kind : RecipeKind.values()) {
      if (kind.all().contains(key)) {
        return label(kind) + " " + MessageText.quoted(kind.nameOf(key));
      }
    }
    return "key " + MessageText.quoted(key.toString());
  }

  private static String label(RecipeKind kind) {
    return kind == RecipeKind.READ_WRITE_LOCK
        ? "read-write lock"
        : kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
