package io.replistore.core.internal.store.mvcc.dedup;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.codec.RememberedOutcome;
import io.replistore.core.internal.store.codec.RememberedOutcome.Id;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import org.junit.jupiter.api.Test;

class OutcomeTableTest {
  private static final int OUTCOMES_MAX = 4;

  private static void addEntry(OutcomeTable table, MvccStore store, long index, int... sequences) {
    try (MvccWriter writer = store.newWriter()) {
      for (int sequence : sequences) {
        table.add(new RememberedOutcome(new Id(1, sequence), index, 1, 1, Kind.UNCHANGED));
      }
      table.writeTo(writer);
      writer.commit(index, 1);
    }
  }

  @Test
  void reload_partOfAnEntryWasForgotten_keepsTheRest() {
    try (MvccStore store = new MvccStore(new InMemoryStorage(), new NoCommitListener(), 1)) {
      OutcomeTable table = store.read(view -> new OutcomeTable(view, OUTCOMES_MAX));
      addEntry(table, store, 1, 1, 2, 3);
      addEntry(table, store, 2, 4, 5);

      OutcomeTable reloaded = store.read(view -> new OutcomeTable(view, OUTCOMES_MAX));
      for (OutcomeTable each : new OutcomeTable[] {table, reloaded}) {
        assertThat(each.get(new Id(1, 1))).isNull();
        for (int sequence = 2; sequence <= 5; sequence++) {
          assertThat(each.get(new Id(1, sequence))).as("command %s", sequence).isNotNull();
        }
        assertThat(each.forgottenIndex()).isEqualTo(1);
      }
    }
  }
}
