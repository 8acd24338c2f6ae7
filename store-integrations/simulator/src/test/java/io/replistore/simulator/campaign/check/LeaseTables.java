package io.replistore.simulator.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.StoreInternals;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that all members have the same lease table, and that it is consistent. The hash of the
 * keys omits it.
 */
public final class LeaseTables {
  /**
   * A tick or another write in flight explains a difference once, but not after several read
   * barriers.
   */
  private static final int ROUNDS = 5;

  private LeaseTables() {}

  public static void compare(ClusterOperator operator) {
    Set<String> lasting = defects(operator);
    for (int round = 1; round < ROUNDS && !lasting.isEmpty(); round++) {
      lasting.retainAll(defects(operator));
    }
    assertThat(lasting).as("defects of the lease tables").isEmpty();
  }

  private static Set<String> defects(ClusterOperator operator) {
    List<Set<String>> tables = new ArrayList<>();
    Set<String> defects = new TreeSet<>();
    operator.inTime(() ->
        operator.onEach(store -> {
          var barrier = store.kv().get("?");
          LocalState state = StoreInternals.state(store);
          tables.add(state.read(LeaseTables::storedRows));
          defects.addAll(state.read(view -> LeaseTableAudit.defects(view, state.leases())));
        }));
    tables.stream()
        .flatMap(Set::stream)
        .filter(row -> !tables.stream().allMatch(table -> table.contains(row)))
        .forEach(row -> defects.add("only some members have " + row));
    return defects;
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
