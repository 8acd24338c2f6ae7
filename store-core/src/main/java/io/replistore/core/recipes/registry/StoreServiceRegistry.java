package io.replistore.core.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.InstanceExistsException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.core.recipes.request.RequestFailures;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A registry whose instances are keys on the leases of their sessions. */
public final class StoreServiceRegistry implements ServiceRegistry {
  private static final Logger log = LoggerFactory.getLogger(StoreServiceRegistry.class);

  private final ReplicatedStore store;
  private final RegistryContext context;
  private final InstanceKeys keys;
  private final InstanceCodec codec;

  /** The instances whose keys are in {@code directory}, which ends with a slash. */
  public StoreServiceRegistry(ReplicatedStore store, Bytes directory, RegistryContext context) {
    this.store = store;
    this.context = context;
    this.keys = new InstanceKeys(directory);
    this.codec = new InstanceCodec(keys);
  }

  @Override
  public Registration register(
      ServiceInstance instance, UnaryOperator<RegistrationOptions> options) {
    RegistrationOptions chosen = options.apply(RegistrationOptions.DEFAULT);
    Bytes key = keys.of(instance.service(), instance.id());
    Optional<Session> session = Optional.empty();
    try {
      Session opened = store.coordination().openSession(o -> o.ttl(chosen.ttl()));
      session = Optional.of(opened);
      TxnResult result = put(key, instance, opened, chosen.replaces());
      if (!result.succeeded()) {
        throw new InstanceExistsException(instance.service(), instance.id());
      }
      StoreRegistration done =
          new StoreRegistration(store, context, key, instance, chosen, session);
      done.start(opened, result.revision());
      return done;
    } catch (RuntimeException e) {
      boolean isRetried = chosen.retries() && !Thread.currentThread().isInterrupted();
      if (!isRetried || !RequestFailures.isUnreached(e)) {
        session.ifPresent(Session::close); // This also deletes the key, if it was put.
        throw e;
      }
      log.warn(
          "cannot register a service instance yet; will retry service={} id={} reason={}",
          instance.service(),
          instance.id(),
          StoreException.describe(e));
    }
    StoreRegistration later = new StoreRegistration(store, context, key, instance, chosen, session);
    later.startLater();
    return later;
  }

  private TxnResult put(Bytes key, ServiceInstance instance, Session session, boolean replaces) {
    Op put = Op.put(key, InstanceCodec.encode(instance), o -> o.lease(session.lease()));
    Compare[] conditions = replaces ? new Compare[0] : new Compare[] {Compare.notExists(key)};
    return store.txn().when(conditions).then(put).commit();
  }

  @Override
  public List<ServiceInstance> discover(String service) {
    return store.kv().range(keys.of(service)).keyValues().stream()
        .map(codec::decodeOrWarn)
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public Set<String> services() {
    Set<String> services = new LinkedHashSet<>();
    store.kv().stream(keys.all(), o -> o.keysOnly())
        .forEach(entry -> codec.serviceOrWarn(entry.key()).ifPresent(services::add));
    return services;
  }

  @Override
  public ServiceView follow(String service) {
    return new InstancesView(service, store.watch().view(keys.of(service)), keys);
  }
}
