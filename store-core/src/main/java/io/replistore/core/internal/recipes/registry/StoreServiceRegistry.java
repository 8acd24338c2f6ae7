package io.replistore.core.internal.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.InstanceExistsException;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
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
  /** Finds many small services with one request, and wastes little on a large one. */
  private static final int KEYS_PER_READ = 256;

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
    RangeOptions first = RangeOptions.DEFAULT.keysOnly().limit(KEYS_PER_READ);
    RangeResult page = store.kv().range(keys.all(), _ -> first);
    RangeOptions later = first.serializable().atRevision(page.revision());
    while (true) {
      Optional<String> last = Optional.empty();
      for (KeyValue entry : page.keyValues()) {
        last = codec.serviceOrWarn(entry.key());
        last.ifPresent(services::add);
      }
      if (!page.more()) {
        return services;
      }
      Bytes key = page.keyValues().getLast().key();
      KeyRange rest = last.isPresent() ? keys.afterServiceOf(key) : keys.all().after(key);
      page = store.kv().range(rest, _ -> later);
    }
  }

  @Override
  public ServiceView follow(String service) {
    return new InstancesView(service, store.watch().view(keys.of(service)), keys);
  }
}
