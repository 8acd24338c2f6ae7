package io.replistore.core.recipes.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.recipes.session.RecipeKind;
import java.util.HexFormat;

/**
 * The keys of a configuration's history. They contain its values, so they are in the directory that
 * operators already restrict for the {@link Fallbacks}. No escaped prefix is {@code %history}, so
 * no release mistakes them for obsolete copies.
 *
 * <pre>
 *   /coordination/config/%history/PREFIX/head        the {@link HistoryHead}
 *   /coordination/config/%history/PREFIX/v/REVISION  the {@link ConfigDiff} of a version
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
