package io.replistore.spring;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Registers this instance once its web server is listening, and deregisters it before the server
 * stops. Registers on a background thread, so that the application can start without a leader.
 */
final class InstanceRegistration implements SmartLifecycle, DisposableBean {
  private static final Logger log = LoggerFactory.getLogger(InstanceRegistration.class);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Wildcard bind addresses, which cannot be advertised to clients. */
  private static final Set<String> EVERY_ADDRESS = Set.of("", "0.0.0.0", "::");

  private final MemberId self;
  private final ServiceRegistry registry;
  private final ReplistoreProperties properties;
  private final Environment environment;
  private final StoreFactory stores;
  private volatile @Nullable Attempts attempts;

  InstanceRegistration(
      MemberId self,
      ServiceRegistry registry,
      ReplistoreProperties properties,
      Environment environment,
      StoreFactory stores) {
    this.self = self;
    this.registry = registry;
    this.properties = properties;
    this.environment = environment;
    this.stores = stores;
  }

  @Override
  public void start() {
    ReplistoreProperties.Registration registration = properties.registration();
    boolean isTest = properties.mode() == ReplistoreProperties.Mode.MEMORY;
    if (isTest && registration.address() == null && port() == null) {
      log.info("not registering because there is no web server service={}", registration.service());
      return;
    }
    attempts = new Attempts(instance(registration));
  }

  private ServiceInstance instance(ReplistoreProperties.Registration registration) {
    String service = registration.service();
    String address = registration.address();
    return ServiceInstance.of(
            service == null ? "" : service, address == null ? webAddress() : address)
        .id(self.name());
  }

  /** Set by the web server once it is listening. */
  private @Nullable String port() {
    return environment.getProperty("local.server.port");
  }

  private String webAddress() {
    String port = port();
    if (port == null) {
      throw new InvalidConfigException(
          "replistore.registration.address", "", "must be set because no web server port is known");
    }
    String host = environment.getProperty("server.address", "");
    if (EVERY_ADDRESS.contains(host)) {
      return stores.host() + ":" + port;
    }
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  @Override
  public void stop() {
    Attempts running = attempts;
    attempts = null;
    if (running != null) {
      running.end();
    }
  }

  /** A context whose start fails late destroys its beans without stopping them. */
  @Override
  public void destroy() {
    stop();
  }

  @Override
  public boolean isRunning() {
    return attempts != null;
  }

  /** One registration, from the first attempt to its end. */
  private final class Attempts {
    private final ServiceInstance instance;
    private final Thread thread;

    Attempts(ServiceInstance instance) {
      this.instance = instance;
      thread = new Thread(this::run, "replistore-registration");
      thread.setDaemon(true);
      thread.start();
    }

    private void run() {
      try (Registration registered = register()) {
        log.debug("registered {}", registered.instance());
        new CountDownLatch(1).await(); // until the thread is interrupted
      } catch (InterruptedException | StoreClosedException e) {
        // The registration was closed, if there was one.
      }
    }

    private Registration register() throws InterruptedException {
      while (true) {
        try {
          // An instance that was killed is still registered when it starts again.
          return registry.register(instance, o -> o.replacing().retrying());
        } catch (StoreClosedException e) {
          throw e;
        } catch (StoreException e) {
          if (!Thread.currentThread().isInterrupted()) {
            log.warn("not registered yet service={}: {}", instance.service(), e.getMessage());
          }
          Thread.sleep(PAUSE.toMillis());
        }
      }
    }

    void end() {
      thread.interrupt();
      try {
        // Longer than it takes to remove the registration.
        thread.join(PAUSE.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
