package io.replistore.core.internal.recipes.config.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The keys of a configuration's history. They contain its values, so they are outside {@code
 * /coordination/}, which most clients may read.
 *
 * <pre>
 *   /coordination-history/config/PREFIX/head.txt      the {@link HistoryHead}
 *   /coordination-history/config/PREFIX/head          the same, in the binary layout
 *   /coordination-history/config/PREFIX/v/REVISION    the {@link ConfigDiff} of a version
 *   /coordination-history/config/PREFIX/valid/DIGEST  a {@link KeptVersion}
 *   /coordination-history/config/PREFIX/started/APP   the same, for {@code StartedVersions}
 * </pre>
 *
 * <p>A history that 0.5.0 has begun stays binary, so that a rollback keeps it. The text head has a
 * key of its own, because 0.5.0 deletes the whole directory if it cannot read its head.
 */
public record HistoryKeys(Bytes prefix) {
  public static HistoryKeys named(String name) {
    return new HistoryKeys(Bytes.of(name.getBytes(ISO_8859_1)));
  }

  /** Whether a configuration's value with that name is a key of another configuration's history. */
  static boolean isRecord(String name) {
    return ("/" + name).contains(RecipeKind.CONFIG_HISTORY.all().start().utf8());
  }

  /** Unlike UTF-8, this charset maps distinct prefixes to distinct names. */
  public String name() {
    return new String(prefix.toByteArray(), ISO_8859_1);
  }

  /** With a prefix such as "/", recording a change would be another change. */
  public boolean overlapValues() {
    return values().intersects(RecipeKind.CONFIG_HISTORY.all());
  }

  public KeyRange values() {
    return KeyRange.prefix(prefix);
  }

  public KeyRange all() {
    return directory().all();
  }

  /** Reads {@link #all}. A denial names the prefix to grant. */
  public List<KeyValue> read(
      KeyValueStore kv, String operation, UnaryOperator<RangeOptions> options) {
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

  public List<KeyValue> readIfPermitted(KeyValueStore kv, UnaryOperator<RangeOptions> options) {
    try {
      return kv.range(all(), options).keyValues();
    } catch (NotPermittedException e) {
      return List.of();
    }
  }

  public String quotedDirectory() {
    return MessageText.quoted(all().start().utf8());
  }

  public Bytes head(Fields.Layout layout) {
    return directory().key(layout == Fields.Layout.TEXT ? "head.txt" : "head");
  }

  public KeyRange heads() {
    return KeyRange.prefix(head(Fields.Layout.BINARY));
  }

  /** The binary head takes precedence: if both exist, 0.5.0 has begun it later. */
  public Optional<KeyValue> headIn(List<KeyValue> stored) {
    return stored.stream().filter(entry -> heads().contains(entry.key())).findFirst();
  }

  /** The conditions that {@code read} is still the head. */
  public List<Compare> isHead(Optional<KeyValue> read) {
    Bytes binary = head(Fields.Layout.BINARY);
    Bytes key = read.map(KeyValue::key).orElse(head(Fields.Layout.TEXT));
    Compare unchanged =
        Compare.modRevision(key).isEqualTo(read.map(KeyValue::modRevision).orElse(Revision.ZERO));
    return key.equals(binary)
        ? List.of(unchanged)
        : List.of(unchanged, Compare.modRevision(binary).isEqualTo(Revision.ZERO));
  }

  public RecipeKeys valid() {
    return directory().inner("valid");
  }

  /** The keys before the {@link #valid} versions, which are in effect. */
  public KeyRange allButValid() {
    return KeyRange.closedOpen(all().start(), valid().directory());
  }

  public UnprotectedCopies unprotected() {
    return new UnprotectedCopies(this);
  }

  public KeyRange allStarted() {
    return KeyRange.prefix(started(""));
  }

  public Bytes started(String application) {
    return directory().key("started/" + application);
  }

  /** Outside {@link #allButValid}, because the first value may be stored at any later time. */
  public Bytes startedWithoutValues(String application) {
    return directory().key("without-values/" + application);
  }

  public KeyRange diffs() {
    return directory().inner("v").all();
  }

  public Bytes diff(Revision revision) {
    return directory().key("v/" + HexFormat.of().toHexDigits(revision.value()));
  }

  public KeyRange diffsBefore(Revision revision) {
    return KeyRange.closedOpen(directory().key("v/"), diff(revision));
  }

  private RecipeKeys directory() {
    return RecipeKind.CONFIG_HISTORY.keys(name());
  }
}
