package io.replistore.core.internal.recipes.stm;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.stm.Isolation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads keys from the store, depending on the isolation level either all at the revision of the
 * first read, or each in the newest state that this member has. For one attempt.
 */
final class IsolatedReader {
  private final ReplicatedStore store;
  private final boolean atOneRevision;
  private final KnownState known;

  /** The header of the newest response, or of the first if all reads use one revision. */
  private Optional<Header> newest;

  IsolatedReader(ReplicatedStore store, Isolation isolation, KnownState known) {
    this.store = store;
    this.atOneRevision = isolation.compareTo(Isolation.SERIALIZABLE) >= 0;
    this.known = known;
    this.newest = known.at();
  }

  /** Reads {@code keys} in at most one request. The value of a missing key is empty. */
  Map<Bytes, Optional<KeyValue>> read(List<Bytes> keys) {
    Map<Bytes, Optional<KeyValue>> entries = new LinkedHashMap<>();
    List<Bytes> unknown = new ArrayList<>();
    for (Bytes key : keys) {
      Optional<KeyValue> reported = known.entries().get(key);
      if (reported == null) {
        unknown.add(key);
      } else {
        entries.put(key, reported);
      }
    }
    if (unknown.size() == 1) {
      GetResult response = store.kv().get(unknown.getFirst(), this::options);
      received(response.header());
      entries.put(unknown.getFirst(), response.find());
    } else if (!unknown.isEmpty()) {
      entries.putAll(readTogether(unknown.stream().distinct().toList()));
    }
    return entries;
  }

  private Map<Bytes, Optional<KeyValue>> readTogether(List<Bytes> keys) {
    GetOptions read = options(GetOptions.DEFAULT);
    RangeOptions each =
        new RangeOptions(read, Sort.BY_KEY, 1, RevisionFilter.NONE, Projection.FULL);
    TxnResult response =
        store
            .txn()
            .then(keys.stream().map(key -> new Op.Range(KeyRange.single(key), each)).toList())
            .commit(_ -> new TxnOptions(read.consistency(), read.timeout()));
    received(response.header());
    return entries(keys, response);
  }

  /** The entries in {@code response}, whose operations have read {@code keys}. */
  static Map<Bytes, Optional<KeyValue>> entries(List<Bytes> keys, TxnResult response) {
    Map<Bytes, Optional<KeyValue>> entries = new LinkedHashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      entries.put(keys.get(i), Optional.ofNullable(response.range(i).first()));
    }
    return entries;
  }

  private GetOptions options(GetOptions defaults) {
    if (!atOneRevision) {
      // The read must see the change that has caused the conflict, otherwise the next commit would
      // fail as well.
      Revision floor = known.at().map(Header::revision).orElse(Revision.ZERO);
      return defaults.serializable().notOlderThan(floor);
    }
    return newest
        .map(base ->
            defaults
                .serializable()
                .notOlderThan(base.revision()) // the revision may come from another member
                .atRevision(base.revision()))
        .orElse(defaults);
  }

  private void received(Header response) {
    newest =
        newest
            .filter(held -> atOneRevision || held.revision().isAfter(response.revision()))
            .or(() -> Optional.of(response));
  }

  /** Whether all reads use one revision, that of {@link #newest}. */
  boolean isAtOneRevision() {
    return atOneRevision;
  }

  /** The header of the reads, or of the latest one; empty if nothing is known. */
  Optional<Header> newest() {
    return newest;
  }

  /**
   * Data returned by the previous attempt, which the next one need not read again.
   *
   * @param at the revision of all of it; empty if nothing is known
   * @param entries the requested keys, with an empty value for those that do not exist
   */
  record KnownState(Optional<Header> at, Map<Bytes, Optional<KeyValue>> entries) {
    static final KnownState NOTHING = new KnownState(Optional.empty(), Map.of());

    KnownState {
      entries = Map.copyOf(entries);
    }
  }
}
