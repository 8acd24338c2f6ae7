package io.replistore.core.internal.recipes.admin;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.PageOptions;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Iterates over the names of the recipes of one kind, in key order. Not thread-safe. */
final class RecipeNames {
  /** Finds many small recipes with one request, and wastes little on a large one. */
  private static final int KEYS_PER_READ = 64;

  private final BiFunction<KeyRange, Integer, List<KeyValue>> firstKeys;
  private final RecipeKind kind;
  private final Bytes end;
  private Bytes from;
  private Iterator<KeyValue> read = Collections.emptyIterator();
  private boolean hasMore = true;

  RecipeNames(
      BiFunction<KeyRange, Integer, List<KeyValue>> firstKeys, RecipeKind kind, PageOptions page) {
    this.firstKeys = firstKeys;
    this.kind = kind;
    KeyRange range = kind.startingWith(page.prefix());
    end = endOf(range);
    from =
        page.after().isEmpty()
            ? range.start()
            : Collections.max(List.of(range.start(), endOf(kind.keys(page.after()).all())));
  }

  /** Null after the last name. Skips keys that no recipe has written. */
  @Nullable String next() {
    for (Bytes key = nextKey(); key != null; key = nextKey()) {
      String name = kind.nameOf(key);
      if (!name.isEmpty() && kind.keys(name).all().contains(key)) {
        from = endOf(kind.keys(name).all());
        return name;
      }
      from = key.concat(Bytes.of((byte) 0));
    }
    return null;
  }

  private @Nullable Bytes nextKey() {
    while (true) {
      while (read.hasNext()) {
        Bytes key = read.next().key();
        if (key.compareTo(from) >= 0) {
          return key;
        }
      }
      if (!hasMore || from.compareTo(end) >= 0) {
        return null;
      }
      List<KeyValue> keys = firstKeys.apply(KeyRange.closedOpen(from, end), KEYS_PER_READ);
      hasMore = keys.size() == KEYS_PER_READ;
      read = keys.iterator();
    }
  }

  private static Bytes endOf(KeyRange directory) {
    return Objects.requireNonNull(directory.endExclusive());
  }
}
