package io.replistore.core.internal.recipes.stm;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.stm.Isolation;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reads keys from the store, depending on the isolation level either all at the revision of the
 * first read, or each in the newest state that this member has. For one attempt.
 */
final class IsolatedReader {
  private final KeyValueStore kv;
  private final boolean atOneRevision;
  private final KnownState known;

  /** The header of the newest response, or of the first if all reads use one revision. */
  private Optional<Header> newest;

  IsolatedReader(KeyValueStore kv, Isolation isolation, KnownState known) {
    this.kv = kv;
    this.atOneRevision = isolation.compareTo(Isolation.SERIALIZABLE) >= 0;
    this.known = known;
    this.newest = known.at();
  }

  Optional<KeyValue> read(Bytes key) {
    Optional<KeyValue> reported = known.entries().get(key);
    if (reported != null) {
      return reported;
    }
    if (!atOneRevision) {
      // The read must see the change that has caused the conflict, otherwise the next commit would
      // fail as well.
      Revision floor = known.at().map(Header::revision).orElse(Revision.ZERO);
      GetResult response = kv.get(key, o -> o.serializable().notOlderThan(floor));
      newest = Optional.of(later(newest, response.header()));
      return response.find();
    }
    GetResult response = kv.get(key, options());
    newest = newest.or(() -> Optional.of(response.header()));
    return response.find();
  }

  private UnaryOperator<GetOptions> options() {
    return newest
        .<UnaryOperator<GetOptions>>map(base ->
            o ->
                o.serializable()
                    .notOlderThan(base.revision()) // the revision may come from another member
                    .atRevision(base.revision()))
        .orElse(UnaryOperator.identity());
  }

  private static Header later(Optional<Header> known, Header response) {
    return known.filter(k -> k.revision().isAfter(response.revision())).orElse(response);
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
