package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.CompactedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transactions move tokens between keys while slow scans read them. Each scan finds all tokens. */
final class ScanWorkload extends RecipeWorkload {
  private static final String PREFIX = "/places/";
  private static final int TOKENS = 8;
  private static final int PLACES = 2 * TOKENS;

  private int scans;

  ScanWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  void start(ReplicatedStore store) {
    store
        .txn()
        .when(Compare.notExists("/dealt"))
        .then(Op.put("/dealt", ""))
        .then(
            IntStream.range(0, TOKENS).mapToObj(i -> Op.put(PREFIX + i, "" + i)).toArray(Op[]::new))
        .commit();
    repeat(1_500, () -> move(store, store.kv().range(KeyRange.prefix(PREFIX)).keyValues()));
    repeat(3_000, () -> scan(store));
  }

  private void move(ReplicatedStore store, List<KeyValue> tokens) {
    KeyValue token = tokens.get(random.nextInt(tokens.size()));
    String place = PREFIX + random.nextInt(PLACES);
    if (!place.equals(token.keyUtf8())) {
      store
          .txn()
          .when(
              Compare.modRevision(token.key()).isEqualTo(token.modRevision()),
              Compare.notExists(place))
          .then(Op.delete(token.key()), Op.put(place, token.valueUtf8()))
          .commit();
    }
  }

  private void scan(ReplicatedStore store) {
    List<KeyValue> found = new ArrayList<>();
    try (Stream<KeyValue> tokens =
        store.kv().stream(KeyRange.prefix(PREFIX), o -> oneIn(2) ? o.serializable() : o)) {
      tokens.forEach(token -> {
        found.add(token);
        pause(300);
      });
    } catch (CompactedException betweenPages) {
      return;
    }
    check(
        found.size() == TOKENS && found.stream().map(KeyValue::value).distinct().count() == TOKENS,
        "a scan is no snapshot: " + found);
    long count = store.kv().range(KeyRange.prefix(PREFIX), RangeOptions::countOnly).count();
    check(count == TOKENS, "a count is no snapshot: " + count);
    scans++;
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    int before = scans;
    eventually("a scan ends", () -> scans > before);
    stop();
  }
}
