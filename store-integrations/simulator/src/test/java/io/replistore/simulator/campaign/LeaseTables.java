package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.mvcc.ReadView;
import io.replistore.core.storage.StorageIterator;
import io.replistore.core.storage.Table;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Compares the leases of all members, on the heap and on disk. The hash of the keys omits them. */
final class LeaseTables {
  /** A write in flight explains a difference once, but not after several read barriers. */
  private static final int ROUNDS = 5;

  private LeaseTables() {}

  static void compare(ClusterOperator operator) {
    Set<String> lasting = differences(operator);
    for (int round = 1; round < ROUNDS && !lasting.isEmpty(); round++) {
      lasting.retainAll(differences(operator));
    }
    assertThat(lasting).as("rows of the lease table that only some members have").isEmpty();
  }

  private static Set<String> differences(ClusterOperator operator) {
    List<Set<String>> tables = new ArrayList<>();
    operator.inTime(() -> operator.onEach(store -> tables.add(rows(store))));
    Set<String> different = new TreeSet<>();
    tables.forEach(different::addAll);
    different.removeIf(row -> tables.stream().allMatch(table -> table.contains(row)));
    return different;
  }

  private static Set<String> rows(ReplicatedStore store) {
    var barrier = store.kv().get("?");
    LocalState state = StoreInternals.state(store);
    Set<String> rows = state.read(LeaseTables::storedRows);
    rows.add(state.leases().size() + " leases");
    return rows;
  }

  private static Set<String> storedRows(ReadView view) {
    Set<String> rows = new TreeSet<>();
    try (StorageIterator row =
        view.snapshot().iterator(Table.LEASES, new byte[] {0}, new byte[] {-1})) {
      for (; row.isValid(); row.next()) {
        rows.add(HexFormat.of().formatHex(row.key()) + " " + HexFormat.of().formatHex(row.value()));
      }
    }
    return rows;
  }
}
