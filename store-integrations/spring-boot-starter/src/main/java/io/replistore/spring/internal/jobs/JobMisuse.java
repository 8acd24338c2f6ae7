package io.replistore.spring.internal.jobs;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * {@link OnLeader} and {@link OnPartitions} methods that Spring calls without a proxy, or never.
 * They fail the start of a client, and of an instance in a cluster. A single instance is its own
 * leader, so it only logs a warning.
 */
final class JobMisuse {
  private static final Log log = Slf4jLog.of(JobMisuse.class);

  private final ConfigurableListableBeanFactory beans;
  private final Set<String> unreported = ConcurrentHashMap.newKeySet();
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  JobMisuse(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Reports it at once if the store can be opened by now, so that the method has not run yet. */
  void add(Method method, String problemAndRemedy) {
    unreported.add(JobMethods.label(method) + " on " + method + " " + problemAndRemedy);
    try {
      if (beans.isConfigurationFrozen()) {
        report();
      }
    } catch (BeansException e) {
      if (!e.contains(BeanCurrentlyInCreationException.class)) {
        throw e;
      }
      // The store needs the bean. It is reported when all singletons exist.
    }
  }

  void report() {
    for (String message : Set.copyOf(unreported)) {
      boolean fails = isClustered();
      unreported.remove(message);
      if (fails) {
        throw new IllegalStateException(message);
      }
      if (warned.add(message)) {
        log.warn("{}. The start will fail once the cluster has a second member", message);
      }
    }
  }

  /** The properties count too: a new member does not know the others before it has joined. */
  private boolean isClustered() {
    ReplicatedStore store = beans.getBeanProvider(ReplicatedStore.class).getIfUnique();
    Settings set = beans.getBeanProvider(Settings.class).getIfUnique();
    if (store == null || set == null) {
      return false;
    }
    List<String> named = set.get(ConnectionOptions.INITIAL_MEMBERS);
    int initialMembers = named.isEmpty() ? set.find(Options.VOTERS).orElse(1) : named.size();
    boolean expectsOthers =
        !set.get(ConnectionOptions.JOIN).isEmpty()
            || (set.hasAny(ConnectionOptions.DISCOVER) && initialMembers > 1);
    return set.mode() == StoreKind.CLIENT
        || store.cluster().members().size() > 1
        || (set.mode() == StoreKind.RAFT && expectsOthers);
  }
}
