package io.replistore.simulator.campaign.workload;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Applications and operators change, break and revert a configuration. No operator overwrites
 * values that it has not seen, the history has the values that were stored, and all views converge.
 */
final class ConfigWorkload extends RecipeWorkload {
  private static final String PREFIX = "/config/";
  private static final int TOTAL = 1_000_000;

  private final Map<ReplicatedStore, ConfigView<Integer>> views = new IdentityHashMap<>();
  private int lastShare;

  ConfigWorkload(Simulation simulation) {
    super(simulation);
  }

  /** The reader accepts only two shares that add up. */
  private static int readShare(ConfigValues values) {
    int share = values.integer("share", 0);
    if (share + values.integer("rest", TOTAL) != TOTAL) {
      throw new IllegalArgumentException("the shares do not add up");
    }
    return share;
  }

  private static Consumer<ConfigEdit> share(int share) {
    return edit -> edit.put("share", "" + share).put("rest", "" + (TOTAL - share));
  }

  @Override
  void start(ReplicatedStore store) {
    ConfigView<Integer> view =
        own(store, store.coordination().config(PREFIX, ConfigWorkload::readShare));
    Revision[] last = {Revision.ZERO};
    var _ =
        view.addListener(now -> {
          check(!now.revision().isBefore(last[0]), now + " follows " + last[0]);
          last[0] = now.revision();
        });
    var _ = view.addListener(version -> defect.accept(store));
    views.put(store, view);
    repeat(
        5_000,
        () -> {
          if (oneIn(3)) {
            store.kv().put(PREFIX + "rest", "-1");
          } else {
            view.change(share(++lastShare));
          }
        });
    repeat(5_000, () -> operate(store));
  }

  @Override
  public void operate(ReplicatedStore store) {
    Admin admin = store.coordination().admin(o -> o.user("operator"));
    try {
      ConfigVersion<ConfigValues> seen = admin.values(PREFIX);
      List<ConfigChange> history = admin.history(PREFIX);
      simulation.sleep(Duration.ofMillis(random.nextInt(500)));
      if (oneIn(10)) {
        admin.eraseHistory(PREFIX, seen.revision());
      } else if (oneIn(2) || history.isEmpty()) {
        Revision made = admin.change(PREFIX, seen.revision(), share(++lastShare));
        check(
            shareAt(store, Revision.of(made.value() - 1)).equals(seen.value().find("share")),
            "the change at "
                + made
                + " has overwritten values that were not those of "
                + seen.revision());
      } else {
        Revision version = history.get(random.nextInt(history.size())).revision();
        Revision made = admin.revert(PREFIX, version, seen.revision());
        check(
            shareAt(store, made).equals(shareAt(store, version)),
            "the revert at " + made + " has not restored " + version);
      }
    } catch (GuardFailedException | ConfigRejectedException | InvalidArgumentException e) {
      // Another change came first, the version is invalid or has left the history, or there is no
      // view yet.
    } catch (CompactedException e) {
      // The evidence is gone.
    }
  }

  private static Optional<Bytes> shareAt(ReplicatedStore store, Revision revision) {
    return store
        .kv()
        .get(PREFIX + "share", o -> o.atRevision(revision))
        .find()
        .map(KeyValue::value);
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    stop();
    eventually(
        "the configuration is changed",
        () -> ownOf(cluster.leader(), views).change(share(TOTAL)).value() == TOTAL);
    for (SimulatedProcess instance : instances()) {
      ConfigView<Integer> view = ownOf(instance, views);
      eventually(
          "the configuration of " + instance + " is current",
          () -> view.rejected().isEmpty() && view.value() == TOTAL);
    }
    KeyRange kept = KeyRange.prefix("/coordination-history/config/%2Fconfig%2F/valid/");
    eventually(
        "no old version is kept in effect",
        () -> storeOf(cluster.leader()).kv().range(kept).keyValues().isEmpty());
  }
}
