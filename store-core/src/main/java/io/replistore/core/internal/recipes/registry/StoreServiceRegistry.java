package io.replistore.core.internal.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.error.InstanceExistsException;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.core.internal.recipes.ephemeral.EphemeralContext;
import io.replistore.core.internal.recipes.ephemeral.EphemeralKeys;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A registry whose instances are ephemeral keys. */
public final class StoreServiceRegistry implements ServiceRegistry {
  private final RecipeStore store;
  private final EphemeralKeys ephemeral;
  private final InstanceKeys keys;
  private final InstanceCodec codec;

  /** The instances whose keys are in {@code directory}, which ends with a slash. */
  public StoreServiceRegistry(RecipeStore store, Bytes directory, EphemeralContext context) {
    this.store = store;
    this.ephemeral = new EphemeralKeys(store, context);
    this.keys = new InstanceKeys(directory);
    this.codec = new InstanceCodec(keys);
  }

  @Override
  public Registration register(
      ServiceInstance instance, UnaryOperator<RegistrationOptions> options) {
    Bytes key = keys.of(instance.service(), instance.id());
    try {
      return new StoreRegistration(
          ephemeral.create(key, InstanceCodec.encode(instance), options), codec);
    } catch (KeyExistsException e) {
      throw new InstanceExistsException(instance.service(), instance.id());
    }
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
