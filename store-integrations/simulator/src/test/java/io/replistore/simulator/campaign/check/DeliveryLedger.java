package io.replistore.simulator.campaign.check;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.simulator.Simulation;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks the deliveries of one item between its addition and a redrive, from what handlers and
 * consumers observe. The numbers are those of the rules in the semantics reference.
 */
public final class DeliveryLedger {
  /** What a delivery must cost, as far as its handler can tell. */
  public enum Cost {
    CHARGED,
    FORGIVEN,
    EITHER
  }

  /** One call of a handler. */
  public static final class Delivery {
    public final long count;
    public Cost cost = Cost.EITHER;

    private Delivery(long count) {
      this.count = count;
    }
  }

  private final Simulation simulation;
  private final String item;
  private final long limit;

  /** By fencing token, because a paused handler can report its claim late. */
  private final TreeMap<Long, Delivery> deliveries = new TreeMap<>();

  public DeliveryLedger(Simulation simulation, String item, long limit) {
    this.simulation = simulation;
    this.item = item;
    this.limit = limit;
  }

  public Delivery onDelivery(Claim claim) {
    Delivery delivery = new Delivery(claim.deliveries());
    check(deliveries.put(claim.token().value(), delivery) == null, "12.1: one claim had two calls");
    List<Long> counts = deliveries.values().stream().map(one -> one.count).toList();
    check(
        counts.equals(counts.stream().distinct().sorted().toList()),
        "12.5: the counts are " + counts);
    check(limit > 1 || counts.equals(List.of(1L)), "12.6: a limit of 1 has allowed " + counts);
    long charged =
        deliveries.headMap(deliveries.lastKey()).values().stream()
            .filter(one -> one.cost == Cost.CHARGED)
            .count();
    check(charged < limit, "12.6: delivered again after " + charged + " charged deliveries");
    return delivery;
  }

  public void onDeadLetter(DeadLetter letter) {
    check(limit != QueueOptions.UNLIMITED, "12.6: a dead letter without a limit");
    check(
        deliveries.isEmpty() || letter.deliveries() >= deliveries.lastEntry().getValue().count,
        "12.5: " + letter + " has lost deliveries");
    long forgiven =
        limit == 1
            ? 0
            : deliveries.values().stream().filter(one -> one.cost == Cost.FORGIVEN).count();
    check(
        letter.deliveries() - forgiven >= limit,
        "12.7: "
            + letter
            + " although "
            + forgiven
            + " deliveries had to be forgiven; limit: "
            + limit);
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(item + " violates " + violation);
    }
  }
}
