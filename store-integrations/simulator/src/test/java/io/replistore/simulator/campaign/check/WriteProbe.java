package io.replistore.simulator.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.UnavailableException;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.campaign.ClusterOperator;
import java.util.List;
import java.util.concurrent.FutureTask;

/** One put during a fault. It takes effect at most once, and as its outcome states. */
public final class WriteProbe {
  private final ClusterOperator operator;
  private final String key;

  /** The versions that the outcome allows. */
  private List<Long> allowed = List.of(0L, 1L);

  private final FutureTask<?> put;

  public WriteProbe(ClusterOperator operator, SimulatedProcess writer) {
    this.operator = operator;
    key = "/probe/" + operator.simulation.elapsed();
    put = operator.start(() -> operator.attempt(writer, this::write));
  }

  private void write(ReplicatedStore store) {
    try {
      store.kv().put(key, "");
      allowed = List.of(1L);
    } catch (UnavailableException e) {
      allowed = List.of(0L);
    }
  }

  /** To be called after the fault has ended. */
  public void verify() {
    operator.finish(put);
    long version =
        operator.get(store -> store.kv().get(key).find().map(KeyValue::version).orElse(0L));
    assertThat(version).as("how often the put of " + key + " took effect").isIn(allowed);
  }
}
