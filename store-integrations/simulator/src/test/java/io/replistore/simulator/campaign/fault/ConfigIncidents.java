package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.core.internal.recipes.config.StartedVersions;
import io.replistore.core.internal.recipes.config.StoreConfig;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.campaign.ClusterOperator;
import java.util.List;

/** The {@link RecipeIncident}s of configurations. */
final class ConfigIncidents {
  private static final ConfigReader<Integer> RATE = values -> values.integer("rate", 0);

  private final ClusterOperator operator;
  private final SimulatedMember member;

  ConfigIncidents(ClusterOperator operator) {
    this.operator = operator;
    member = operator.dice.pick(operator.cluster.members());
  }

  /** Values change while no view is open, and the old ones are compacted. The history restarts. */
  void changeUnobserved() {
    String prefix = "/unobserved/";
    operator.redeploy(config -> {});
    // The history keeps no copy of a configuration of this size.
    operator.on(member, store -> store.kv().put(prefix + "padding", "x".repeat(20 << 10)));
    Revision lost = change(open(prefix, 1), prefix, 2);
    operator.redeploy(config -> {});
    operator.on(
        member, store -> store.kv().compact(store.kv().put(prefix + "rate", "3").revision()));

    ConfigView<Integer> view = open(prefix, 3);
    Revision kept = change(view, prefix, 4);
    Revision newest = change(view, prefix, 5);
    operator.on(member, store -> assertThat(versions(store, prefix)).doesNotContain(lost));
    operator.on(member, store -> store.coordination().admin().revert(prefix, kept, newest));
    operator.until(member, store -> view.value() == 4);
    operator.on(member, store -> view.close());
  }

  /** After a start that has not completed, the next one finds the last version that has started. */
  void failStart() {
    operator.redeploy(config -> {});
    StartedVersions<Integer> first = beginStart(1);
    assertThat(first.last()).isEmpty();
    operator.on(member, store -> first.onStarted(name -> false));
    assertThat(beginStart(2).starting().value()).isEqualTo(2);
    member.kill();
    operator.cluster.awaitHealthy();
    assertThat(beginStart(2).last().map(last -> RATE.read(last.value()))).contains(1);
  }

  /** As the Spring Boot starter does. */
  private StartedVersions<Integer> beginStart(int rate) {
    StoreConfig<Integer> view = (StoreConfig<Integer>) open("/started/", rate);
    return member.call(() -> view.startedVersions("application"));
  }

  private ConfigView<Integer> open(String prefix, int rate) {
    operator.on(member, store -> store.kv().put(prefix + "rate", "" + rate));
    ConfigView<Integer> view =
        member.call(() -> member.store().coordination().config(prefix, RATE));
    operator.until(member, store -> view.ready().isDone() && view.value() == rate);
    return view;
  }

  /** Returns once the history has the change. */
  private Revision change(ConfigView<Integer> view, String prefix, int rate) {
    Revision made = member.call(() -> view.change(edit -> edit.put("rate", "" + rate))).revision();
    operator.until(member, store -> versions(store, prefix).contains(made));
    return made;
  }

  private static List<Revision> versions(ReplicatedStore store, String prefix) {
    return store.coordination().admin().history(prefix).stream()
        .map(ConfigChange::revision)
        .toList();
  }
}
