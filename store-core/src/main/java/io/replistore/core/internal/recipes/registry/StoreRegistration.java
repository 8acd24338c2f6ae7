package io.replistore.core.internal.recipes.registry;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.RegistrationListener;
import io.replistore.api.registry.ServiceInstance;
import java.util.Map;

/** An ephemeral key whose value is an instance. */
record StoreRegistration(EphemeralKey key, InstanceCodec codec) implements Registration {
  @Override
  public ServiceInstance instance() {
    return codec.decode(key.key(), key.value());
  }

  @Override
  public State state() {
    return key.state();
  }

  @Override
  public void update(Map<String, String> metadata) {
    ServiceInstance old = instance();
    key.update(
        InstanceCodec.encode(
            new ServiceInstance(old.service(), old.id(), old.address(), metadata)));
  }

  @Override
  public Subscription addListener(RegistrationListener listener) {
    return key.addListener(listener);
  }

  @Override
  public void close() {
    key.close();
  }
}
