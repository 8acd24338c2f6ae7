package io.replistore.core.internal.store.mvcc.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.read.RangeReader.PageSize;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ten keys of 2 bytes with values of 100, the fourth with one of 5000. */
class RangePageTest {
  private final MvccStore store =
      new MvccStore(new InMemoryStorage(), new NoCommitListener(), 1 << 20);

  @BeforeEach
  void fill() {
    try (MvccWriter writer = store.newWriter()) {
      for (int i = 0; i < 10; i++) {
        Bytes value = Bytes.of(new byte[i == 3 ? 5000 : 100]);
        writer.put(Bytes.utf8("k" + i), value, LeaseId.NONE, null);
      }
      writer.endRequest();
      writer.commit(1, 1);
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private RangePage page(KeyRange range, RangeOptions options, int entriesMax, int bytesMax) {
    try (ReadView view = store.read()) {
      return RangeReader.readPage(
          view, range, options, view.revision(), new PageSize(entriesMax, bytesMax));
    }
  }

  @Test
  void readPage_endsAtEitherBound_andReportsThatThereIsMore() {
    assertThat(page(KeyRange.all(), RangeOptions.DEFAULT, 2, 1000))
        .matches(page -> page.keyValues().size() == 2 && page.more());
    assertThat(page(KeyRange.all(), RangeOptions.DEFAULT, 100, 203))
        .matches(page -> page.keyValues().size() == 1 && page.more());
    assertThat(page(KeyRange.all(), RangeOptions.DEFAULT, 100, 204))
        .matches(page -> page.keyValues().size() == 2 && page.more());
    assertThat(page(KeyRange.atLeast(Bytes.utf8("k8")), RangeOptions.DEFAULT, 100, 204))
        .matches(page -> page.keyValues().size() == 2 && !page.more());
  }

  @Test
  void readPage_entryLargerThanAPage_getsItsOwnPage() {
    assertThat(page(KeyRange.atLeast(Bytes.utf8("k3")), RangeOptions.DEFAULT, 100, 204))
        .matches(page -> page.keyValues().size() == 1 && page.more());
  }

  @Test
  void readPage_keysOnly_countsNoValues() {
    assertThat(page(KeyRange.all(), RangeOptions.DEFAULT.keysOnly(), 100, 20).keyValues())
        .hasSize(10);
  }
}
