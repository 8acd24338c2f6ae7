package io.replistore.simulator.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.util.Map;

@NeedsProcesses
class WriteLedgerTest {
  @Simulated(seeds = 1)
  void first_omitsTheWritesThatARecoveryMayLose(Simulation simulation) {
    WriteLedger ledger = new WriteLedger(simulation);
    try (ReplicatedStore store = InMemoryStore.create()) {
      Revision written = ledger.write(store);

      var _ = ledger.beginLoss(written);
      assertThat(ledger.first()).contains(Map.entry(0, written));

      var _ = ledger.beginLoss(Revision.of(written.value() - 1));
      assertThat(ledger.first()).isEmpty();
    }
  }
}
