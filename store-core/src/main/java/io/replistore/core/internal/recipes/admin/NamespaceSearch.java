package io.replistore.core.internal.recipes.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the namespaces that have recipes by their keys, because nothing records a namespace.
 * Folders take turns, so that a large one cannot hide the others. Strings here have one character
 * per byte.
 */
public final class NamespaceSearch {
  private static final int READS_MAX = 100;
  private static final int KEYS_PER_READ = 64;
  private static final Pattern RECIPES = Pattern.compile("/coordination(-history)?/");

  private final AdminScope scope;
  private final Consumer<Bytes> found;
  private final Queue<Rest> unread = new ArrayDeque<>(List.of(new Rest("", "\0")));

  /** The keys that begin with {@code folder}, from the key {@code from}. */
  private record Rest(String folder, String from) {}

  public NamespaceSearch(AdminScope scope, Consumer<Bytes> found) {
    this.scope = scope;
    this.found = found;
  }

  /** Returns whether the search was complete. It may report a namespace several times. */
  public boolean run(BooleanSupplier hasTime) {
    for (int i = 0; i < READS_MAX && !unread.isEmpty() && hasTime.getAsBoolean(); i++) {
      read(unread.remove());
    }
    return unread.isEmpty();
  }

  private void read(Rest rest) {
    Bytes end = rest.folder.isEmpty() ? null : KeyRange.prefix(bytes(rest.folder)).endExclusive();
    KeyRange range =
        end == null
            ? KeyRange.atLeast(bytes(rest.from))
            : KeyRange.closedOpen(bytes(rest.from), end);
    List<KeyValue> entries = scope.firstKeys(range, KEYS_PER_READ);
    String key = "";
    for (KeyValue entry : entries) {
      key = new String(entry.key().toByteArray(), ISO_8859_1);
      Matcher recipes = RECIPES.matcher(key);
      if (recipes.find() && recipes.start() > 0) {
        found.accept(bytes(key.substring(0, recipes.start())));
      }
    }
    if (entries.size() == KEYS_PER_READ) {
      continueAfter(rest.folder, key);
    }
  }

  private void continueAfter(String folder, String key) {
    int slash = key.indexOf('/', folder.length());
    if (slash < 0) {
      unread.add(new Rest(folder, key + '\0'));
      return;
    }
    unread.add(new Rest(folder, key.substring(0, slash) + (char) ('/' + 1)));
    String inner = key.substring(0, slash + 1);
    if (!RECIPES.matcher(inner).find()) {
      unread.add(new Rest(inner, key + '\0'));
      // If the folder is a namespace, any amount of its data may precede its recipes.
      Stream.of(inner + "coordination", inner + "/coordination")
          .filter(recipes -> recipes.compareTo(key) > 0)
          .forEach(recipes -> unread.add(new Rest(recipes, recipes)));
    }
  }

  private static Bytes bytes(String key) {
    return Bytes.of(key.getBytes(ISO_8859_1));
  }
}
