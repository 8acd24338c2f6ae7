package io.replistore.spring.internal.store;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Registers this instance while its web server is listening and Spring's readiness state accepts
 * traffic. Registers on a background thread, so that the application can start without a leader.
 */
public final class InstanceRegistration
    implements SmartLifecycle,
        DisposableBean,
        ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
  private static final Log log = Slf4jLog.of(InstanceRegistration.class);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Wildcard bind addresses, which cannot be advertised to clients. */
  private static final Set<String> EVERY_ADDRESS = Set.of("", "0.0.0.0", "::");

  private final MemberId self;
  private final ServiceRegistry registry;
  private final Settings settings;
  private final Environment environment;
  private final StoreFactory stores;

  /** Not a monitor, because it is held while deregistering. Guards the fields below. */
  private final Lock lock = new ReentrantLock();

  private volatile @Nullable ServiceInstance started;
  private boolean isReady;
  private @Nullable Attempts attempts;

  public InstanceRegistration(
      MemberId self,
      ServiceRegistry registry,
      Settings settings,
      ApplicationContext context,
      StoreFactory stores) {
    this.self = self;
    this.registry = registry;
    this.settings = settings;
    this.environment = context.getEnvironment();
    // Only a context that SpringApplication runs is ever reported as ready.
    this.isReady = !context.containsLocalBean("springApplicationArguments");
    this.stores = stores;
  }

  @Override
  public void start() {
    String service = settings.find(StarterOptions.REGISTRATION_SERVICE).orElse("");
    Optional<String> address = settings.find(StarterOptions.REGISTRATION_ADDRESS);
    if (settings.mode() == StoreKind.MEMORY && address.isEmpty() && port() == null) {
      log.info("not registering because there is no web server service={}", service);
      return;
    }
    ServiceInstance instance =
        ServiceInstance.of(service, address.orElseGet(this::webAddress)).id(self.name());
    log.info("registering while the application accepts traffic service={}", instance.service());
    update(() -> started = instance);
  }

  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    update(() -> isReady = event.getState() == ReadinessState.ACCEPTING_TRAFFIC);
  }

  /** Applies {@code change}, and then registers or deregisters accordingly. */
  private void update(Runnable change) {
    lock.lock();
    try {
      change.run();
      ServiceInstance wanted = isReady ? started : null;
      boolean isActive = attempts != null && !attempts.isEnded;
      if (wanted != null && !isActive) {
        attempts = new Attempts(wanted, attempts == null ? null : attempts.thread);
      } else if (wanted == null && attempts != null) {
        attempts.end();
      }
    } finally {
      lock.unlock();
    }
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
    update(() -> started = null);
  }

  /** A context whose start fails late destroys its beans without stopping them. */
  @Override
  public void destroy() {
    stop();
  }

  @Override
  public boolean isRunning() {
    return started != null;
  }

  /** One registration, from the first attempt to its end. */
  private final class Attempts {
    private final ServiceInstance instance;
    private final Thread thread;
    private boolean isEnded;

    /** Waits for {@code previous}, whose deregistration must not delete the new registration. */
    Attempts(ServiceInstance instance, @Nullable Thread previous) {
      this.instance = instance;
      thread = new Thread(() -> run(previous), "replistore-registration");
      thread.setDaemon(true);
      thread.start();
    }

    private void run(@Nullable Thread previous) {
      try (Registration registered = register(previous)) {
        log.debug("registered {}", registered.instance());
        new CountDownLatch(1).await(); // until the thread is interrupted
      } catch (InterruptedException | StoreClosedException e) {
        // The registration was closed, if there was one.
      }
    }

    private Registration register(@Nullable Thread previous) throws InterruptedException {
      if (previous != null) {
        previous.join();
      }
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
      if (isEnded) {
        return; // A second interrupt would abort the deregistration.
      }
      isEnded = true;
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
