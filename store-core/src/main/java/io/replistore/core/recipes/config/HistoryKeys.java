package io.replistore.core.recipes.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.recipes.session.RecipeKind;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The keys of a configuration's history. They contain its values, so they are outside {@code
 * /coordination/}, which most clients may read.
 *
 * <pre>
 *   /coordination-history/config/PREFIX/head        the {@link HistoryHead}
 *   /coordination-history/config/PREFIX/v/REVISION  the {@link ConfigDiff} of a version
 * </pre>
 */
record HistoryKeys(Bytes prefix) {
  static HistoryKeys named(String name) {
    return new HistoryKeys(Bytes.of(name.getBytes(ISO_8859_1)));
  }

  /** Unlike UTF-8, this charset maps distinct prefixes to distinct names. */
  String name() {
    return new String(prefix.toByteArray(), ISO_8859_1);
  }

  /** With a prefix such as "/", recording a change would be another change. */
  boolean overlapValues() {
    return values().intersects(RecipeKind.CONFIG_HISTORY.all());
  }

  KeyRange values() {
    return KeyRange.prefix(prefix);
  }

  KeyRange all() {
    return directory().all();
  }

  /** Reads {@link #all}. A denial names the prefix to grant. */
  List<KeyValue> read(KeyValueStore kv, String operation, UnaryOperator<RangeOptions> options) {
    try {
      return kv.range(all(), options).keyValues();
    } catch (NotPermittedException e) {
      throw new NotPermittedException(
          operation,
          e.scope()
              + "; for the history of the configuration under "
              + prefix
              + ", grant read and write access to the prefix "
              + quotedDirectory());
    }
  }

  String quotedDirectory() {
    return MessageText.quoted(all().start().utf8());
  }

  Bytes head() {
    return directory().key("head");
  }

  Bytes diff(Revision revision) {
    return directory().key("v/" + HexFormat.of().toHexDigits(revision.value()));
  }

  KeyRange diffsBefore(Revision revision) {
    return KeyRange.closedOpen(directory().key("v/"), diff(revision));
  }

  private RecipeKeys directory() {
    return RecipeKind.CONFIG_HISTORY.keys(name());
  }
}
