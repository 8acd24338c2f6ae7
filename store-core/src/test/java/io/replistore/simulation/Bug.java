package io.replistore.simulation;

import static io.replistore.simulation.StorageFault.isDelete;
import static io.replistore.simulation.StorageFault.isPut;
import static io.replistore.simulation.StorageFault.losing;
import static io.replistore.simulation.StorageFault.writing;

import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.simulation.ChangeList.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Bugs injected into one member, each of which the simulation must detect. */
enum Bug {
  LOSES_A_FLUSH(() ->
      new Sabotage() {
        @Override
        boolean isFlushed() {
          return false;
        }
      }),
  LOSES_A_WRITE_OF_A_BATCH(() -> losing(20, change -> change.table() == Table.REVISIONS)),
  LOSES_TOMBSTONES(() ->
      losing(
          1,
          change ->
              change.table() == Table.REVISIONS
                  && change.value() != null
                  && RecordCodec.isTombstone(change.value()))),
  LOSES_HISTORY(() -> losing(10, change -> isPut(change, Table.INDEX, 'H'))),
  LEAVES_STALE_VERSIONS(() -> losing(3, change -> isDelete(change, Table.INDEX, 'L'))),
  FORGETS_ATTACHMENTS(() -> losing(3, change -> isPut(change, Table.LEASES, 'K'))),
  FORGETS_TO_DETACH(() -> losing(3, change -> isDelete(change, Table.LEASES, 'K'))),
  STORES_A_REVISION_TOO_LOW(() -> writing(changes -> withMeta(changes, -1, 0))),
  STORES_AN_INDEX_TOO_HIGH(() -> writing(changes -> withMeta(changes, 0, 1))),
  STORES_AN_INDEX_TOO_LOW(() -> writing(changes -> withMeta(changes, 0, -1))),
  COMPACTS_LIVE_VERSIONS(() -> writing(Bug::compactingMore)),
  SKIPS_AN_ENTRY_AT_REPLAY(MachineFault::skippingAtReplay),
  APPLIES_TWICE(MachineFault::applyingTwice),
  DECIDES_BY_ITSELF(MachineFault::choosingByItself),
  SKIPS_EVENTS_IN_CATCH_UP(() -> StorageFault.skippingInCatchUp(3)),
  SIGNALS_TWICE(WatchFault::twice),
  DROPS_SIGNALS(WatchFault::dropping),
  SPLITS_REVISIONS(WatchFault::splittingRevisions),
  REVERSES_EVENTS(WatchFault::reversing),
  PROMISES_PROGRESS(WatchFault::promisingProgress),
  GIVES_UP_WATCHES(WatchFault::givingUp),
  FORGETS_PREVIOUS_ENTRIES(WatchFault::forgettingPrevious),
  COUNTS_TOO_FAST(LeaseFault::fastClock),
  ENDS_LEASES_AFTER_ITS_TERM(620, LeaseFault::actingAfterItsTerm),
  KEEPS_LEASES_OVER_A_SNAPSHOT(LeaseFault::keptOverSnapshot),
  IGNORES_LEASE_ENDS(70, LeaseFault::ignoringLeaseEnds);

  private final int firstSeed;
  private final Supplier<Sabotage> sabotage;

  Bug(Supplier<Sabotage> sabotage) {
    this(1, sabotage);
  }

  Bug(int firstSeed, Supplier<Sabotage> sabotage) {
    this.firstSeed = firstSeed;
    this.sabotage = sabotage;
  }

  /** The first seed to try. Few runs detect some bugs, and one such run is near this seed. */
  int firstSeed() {
    return firstSeed;
  }

  /** Creates the fault for one run. */
  Sabotage sabotage() {
    return sabotage.get();
  }

  private static List<Change> withMeta(List<Change> changes, long revisions, long indexes) {
    return changes.stream()
        .map(change -> change.table() == Table.META ? wrong(change, revisions, indexes) : change)
        .toList();
  }

  private static Change wrong(Change change, long revisions, long indexes) {
    StoreMeta meta = StoreMeta.decode(change.value());
    long revision = Math.max(meta.revision() + revisions, Math.max(1, meta.compactRevision()));
    StoreMeta wrong =
        new StoreMeta(
            Math.max(0, meta.appliedIndex() + indexes),
            meta.appliedTerm(),
            revision,
            meta.compactRevision(),
            meta.compactedRevision(),
            meta.size(),
            meta.alarmQuotaBytes());
    return new Change(change.table(), change.key(), wrong.encode());
  }

  /** Also removes the record after each removed one. */
  private static List<Change> compactingMore(List<Change> changes) {
    List<Change> more = new ArrayList<>(changes);
    for (Change change : changes) {
      if (change.table() == Table.REVISIONS && change.value() == null) {
        long next = RevisionCodec.main(change.key()) + 1;
        more.add(new Change(Table.REVISIONS, RevisionCodec.encode(next, 0), null));
      }
    }
    return more;
  }
}
