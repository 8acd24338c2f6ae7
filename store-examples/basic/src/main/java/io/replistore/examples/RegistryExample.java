package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceListener;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** Registers instances of a service and watches the list of instances. */
public final class RegistryExample {
  private RegistryExample() {}

  /** Prints what a client sees as instances register, change and deregister. */
  public static void main(String[] args) {
    // With a manual clock, listeners are called before the call that made the change returns.
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      ServiceRegistry registry = store.coordination().registry("main");
      ServiceView orders = registry.follow("orders");
      orders.addListener(new Caller());

      ServiceInstance first = ServiceInstance.of("orders", "10.0.0.1:8080").id("first");
      Registration registration = registry.register(first.with("zone", "a"));
      registry.register(ServiceInstance.of("orders", "10.0.0.2:8080").id("second"));
      registration.update(first.with("zone", "b").metadata());

      // Simulates lease expiry during a partition. The instance registers again automatically.
      store.leases().revoke(leaseOfFirst(store));
      System.out.println("callable: " + orders.instances().size());

      registration.close();
      System.out.println("callable: " + orders.instances().getFirst().address());
    }
  }

  private static LeaseId leaseOfFirst(ReplicatedStore store) {
    String key = "/coordination/registry/main/orders/first";
    return store.kv().get(key).find().orElseThrow().lease();
  }

  private static final class Caller implements ServiceListener {
    @Override
    public void onUp(ServiceInstance instance) {
      System.out.println("up: " + instance.id() + " at " + instance.address());
    }

    @Override
    public void onChanged(ServiceInstance before, ServiceInstance now) {
      System.out.println("changed: " + now.id() + " " + now.metadata());
    }

    @Override
    public void onDown(ServiceInstance instance) {
      System.out.println("down: " + instance.id());
    }
  }
}
