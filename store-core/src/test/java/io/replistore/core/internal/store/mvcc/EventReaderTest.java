package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Where a page of history ends. Revisions 2 to 5 put "a" and "b" with 300 KiB each. */
class EventReaderTest {
  private static final int FROM = 2;
  private static final int MANY = 1000;

  private final MvccStore store = new MvccStore(new InMemoryStorage(), new NoCommitListener(), 1);

  EventReaderTest() {
    for (int revision = FROM; revision <= 5; revision++) {
      try (MvccWriter writer = store.newWriter()) {
        for (String name : new String[] {"a", "b"}) {
          Bytes key = Bytes.utf8(name);
          writer.put(key, Bytes.of(new byte[300 << 10]), LeaseId.NONE, writer.latest(key));
        }
        writer.endRequest();
        writer.commit(revision, 1);
      }
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private EventReader.Page read(KeyRange range, boolean previous, int eventsMax) {
    return new EventReader(store, new EventSelection(range, true, true, previous))
        .read(FROM, eventsMax);
  }

  private void assertPage(EventReader.Page page, int events, long next) {
    assertThat(page.events()).hasSize(events);
    assertThat(page.next()).isEqualTo(next);
  }

  @Test
  void page_enoughEvents_endsWithTheirRevision() {
    assertPage(read(KeyRange.all(), false, 1), 2, 3);
    assertPage(read(KeyRange.single("b"), false, 1), 1, 3);
  }

  @Test
  void page_enoughBytes_endsWithTheirRevision() {
    assertPage(read(KeyRange.all(), false, MANY), 4, 4);
    assertPage(read(KeyRange.single("a"), false, MANY), 4, 6);
    assertPage(read(KeyRange.single("c"), false, MANY), 0, 6);
  }

  @Test
  void page_previousEntries_count() {
    // 300, then 600 and 600 KiB: the next revision exceeds the limit.
    assertPage(read(KeyRange.single("a"), true, MANY), 3, 5);
  }
}
