package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.ConfigDiff;
import io.replistore.core.internal.recipes.config.stored.Fields;
import io.replistore.core.internal.recipes.config.stored.Fingerprint;
import io.replistore.core.internal.recipes.config.stored.HistoryHead;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.KeptVersion;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Starts the history of a prefix such as "/shop/" from that of "/shop", without the values of
 * neighbors such as "/shop-admin/". The source stays, for instances that still use its prefix.
 */
record HistoryImport(RecipeStore store, StoreLimits limits, HistoryKeys from, HistoryKeys to) {
  private static final Log log = Slf4jLog.of(HistoryImport.class);

  /** Does nothing if the target has a history, also one that has been erased. Blocks. */
  void run() {
    try {
      if (store.kv().range(to.heads()).keyValues().isEmpty()) {
        List<KeyValue> records = store.kv().range(from.all()).keyValues();
        if (!records.isEmpty()) {
          copy(records, StoredValues.readAll(store.kv(), from.prefix()));
        }
      }
    } catch (NotPermittedException | StoreClosedException _) {
      // Roles need not include the history.
    } catch (StoreException e) {
      log.warn(
          "cannot copy the history of a configuration; Admin lists it under the former prefix prefix={} former={} reason={}",
          to.prefix(),
          from.prefix(),
          StoreException.describe(e));
    }
  }

  private void copy(List<KeyValue> records, StoredValues wide) {
    List<KeyValue> own =
        wide.entries().values().stream().filter(one -> to.values().contains(one.key())).toList();
    StoredValues now = StoredValues.of(to.prefix(), wide.revision(), own);
    List<Op> ops = new ArrayList<>(records.stream().flatMap(this::keptVersion).toList());
    ops.addAll(versions(ConfigHistory.of(store.kv(), from, records, wide), now, ops.size()));
    boolean isCopied = store.txn().when(to.isHead(Optional.empty())).then(ops).commit().succeeded();
    int ignored = wide.content().named().size() - now.content().values().size();
    if (isCopied && ignored > 0) {
      log.warn(
          "keys that begin with the former prefix are not part of the configuration; move those that belong to it prefix={} former={} keys={}",
          to.prefix(),
          from.prefix(),
          ignored);
    }
  }

  /** Puts the head and the diffs, as many as fit into a transaction with {@code otherOps}. */
  private List<Op> versions(ConfigHistory history, StoredValues now, int otherOps) {
    Fingerprint fingerprint = Fingerprint.of(now.content());
    int versionsMax = Math.max(1, limits.txnOpsMax() - otherOps - 1);
    Map<HistoryHead.Version, Bytes> diffs = new HashMap<>();
    HistoryHead head = HistoryHead.of(now, fingerprint, List.of(), 0);
    for (ConfigHistory.Step step : history.steps().reversed()) {
      ConfigDiff diff = new ConfigDiff(step.diff().edits().stream().flatMap(this::own).toList());
      if (!diff.edits().isEmpty() || head.versions().isEmpty()) {
        Bytes encoded = diff.edits().isEmpty() ? Bytes.empty() : diff.encode(Fields.Layout.TEXT);
        var version =
            new HistoryHead.Version(step.revision(), encoded.length(), false, step.author());
        diffs.put(version, encoded);
        head = head.with(version, now, fingerprint, limits, versionsMax);
      }
    }
    if (head.versions().isEmpty()) {
      head = HistoryHead.startingAt(now, fingerprint);
    }
    List<Op> ops = new ArrayList<>();
    ops.add(Op.put(to.head(Fields.Layout.TEXT), head.encode(Fields.Layout.TEXT)));
    for (HistoryHead.Version version : head.versions()) {
      if (version.bytes() > 0) {
        ops.add(Op.put(to.diff(version.revision()), diffs.getOrDefault(version, Bytes.empty())));
      }
    }
    return ops;
  }

  /** Puts a last valid version, or one with which an application has started. */
  private Stream<Op> keptVersion(KeyValue record) {
    if (from.heads().contains(record.key()) || from.diffs().contains(record.key())) {
      return Stream.empty();
    }
    Bytes key = to.all().start().concat(ConfigContent.name(from.all().start(), record.key()));
    return KeptVersion.decode(record.value()).stream()
        .map(kept -> new KeptVersion(kept.revision(), kept.rejectedDigest(), own(kept.content())))
        .map(kept -> Op.put(key, kept.encode()));
  }

  private ConfigContent own(ConfigContent content) {
    TreeMap<Bytes, Bytes> values = new TreeMap<>();
    content.values().forEach((name, value) -> own(name).forEach(own -> values.put(own, value)));
    return new ConfigContent(values);
  }

  private Stream<ConfigDiff.Edit> own(ConfigDiff.Edit edit) {
    return own(edit.name())
        .map(name -> new ConfigDiff.Edit(name, edit.before(), edit.wasLeased(), edit.after()));
  }

  /** The name of a value of the source in the target, if it is one of its values. */
  private Stream<Bytes> own(Bytes name) {
    return Stream.of(from.prefix().concat(name))
        .filter(key -> key.startsWith(to.prefix()) && !key.equals(to.prefix()))
        .map(key -> ConfigContent.name(to.prefix(), key));
  }
}
