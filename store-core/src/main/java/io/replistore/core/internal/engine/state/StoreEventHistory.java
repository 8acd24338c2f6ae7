package io.replistore.core.internal.engine.state;

import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.mvcc.EventReader;
import io.replistore.core.internal.store.mvcc.EventSelection;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.watch.EventFilter;
import io.replistore.core.internal.store.watch.EventHistory;

/** The history of a multi-version store, as watchers read it. */
final class StoreEventHistory implements EventHistory {
  private final MvccStore store;

  StoreEventHistory(MvccStore store) {
    this.store = store;
  }

  @Override
  public long currentRevision() {
    return store.revision();
  }

  @Override
  public Reader reader(KeyRange range, EventFilter filter) {
    EventSelection selection =
        new EventSelection(range, filter.puts(), filter.deletes(), filter.previous());
    EventReader reader = new EventReader(store, selection);
    return (from, eventsMax) -> {
      EventReader.Page page = reader.read(from, eventsMax);
      return new Page(page.events(), page.next());
    };
  }
}
