package io.replistore.simulator.campaign.workload;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewUpdate;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Live views and the service registry converge on every member. */
final class ViewWorkload extends RecipeWorkload {
  private static final KeyRange DATA = KeyRange.prefix("/data/");
  private static final String SERVICE = "orders";

  private final Map<Revision, List<KeyValue>> snapshots = new HashMap<>();
  private final Map<ReplicatedStore, Views> views = new IdentityHashMap<>();
  private int instances;

  ViewWorkload(Simulation simulation) {
    super(simulation);
  }

  /** Those of one process. */
  private final class Views {
    final Map<Bytes, KeyValue> replica = new TreeMap<>();

    final ServiceView services;
    final Registration registration;
    Revision dataRevision = Revision.ZERO;

    Views(ReplicatedStore store) {
      var _ = own(store, store.watch().view(DATA)).addListener(this::onData);

      ServiceRegistry registry = store.coordination().registry("main");
      services = own(store, registry.follow(SERVICE));
      ServiceInstance self = ServiceInstance.of(SERVICE, "instance-" + instances++);
      registration = own(store, registry.register(self, o -> o.ttl(TTL).retrying()));
    }

    private void onData(ViewUpdate update) {
      Revision revision = update.after().revision();
      check(
          !revision.isBefore(dataRevision), "a view went from " + dataRevision + " to " + revision);
      dataRevision = revision;
      for (ViewChange change : update.changes()) {
        if (change instanceof ViewChange.Added added) {
          replica.put(change.key(), added.now());
        } else if (change instanceof ViewChange.Changed changed) {
          replica.put(change.key(), changed.now());
        } else {
          replica.remove(change.key());
        }
      }
      List<KeyValue> content = update.after().stream().toList();
      check(List.copyOf(replica.values()).equals(content), "changes are missing: " + update);
      check(
          snapshots.computeIfAbsent(revision, r -> content).equals(content),
          "two views differ at revision " + revision);
    }
  }

  @Override
  void start(ReplicatedStore store) {
    Views own = new Views(store);
    views.put(store, own);
    repeat(1_500, () -> write(store));

    repeat(5_000, () -> own.registration.update(Map.of("load", "" + random.nextInt(100))));
  }

  private void write(ReplicatedStore store) {
    String key = "/data/" + random.nextInt(6);
    if (oneIn(3)) {
      store.kv().delete(key);
    } else {
      store.kv().put(key, "" + random.nextInt(100));
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    stop();
    ReplicatedStore store = storeOf(cluster.leader());

    List<ServiceInstance> running =
        instances().stream()
            .map(member -> ownOf(member, views).registration.instance())
            .sorted(Comparator.comparing(ServiceInstance::id))
            .toList();
    eventually(
        "exactly " + running + " are registered",
        () -> store.coordination().registry("main").discover(SERVICE).equals(running));
    for (SimulatedProcess member : instances()) {
      Views own = ownOf(member, views);
      eventually(
          "the live view of " + member + " is current",
          () -> List.copyOf(own.replica.values()).equals(store.kv().stream(DATA).toList()));

      eventually(
          "the service view of " + member + " is current",
          () -> own.services.instances().equals(running));
    }
  }
}
