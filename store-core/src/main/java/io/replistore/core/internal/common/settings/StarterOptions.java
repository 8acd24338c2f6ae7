package io.replistore.core.internal.common.settings;

import static io.replistore.core.internal.common.settings.Format.FLAG;
import static io.replistore.core.internal.common.settings.Format.INT;
import static io.replistore.core.internal.common.settings.Format.LIST;
import static io.replistore.core.internal.common.settings.Format.TEXT;
import static io.replistore.core.internal.common.settings.StoreKind.CLIENT;
import static io.replistore.core.internal.common.settings.StoreKind.MEMORY;
import static io.replistore.core.internal.common.settings.StoreKind.RAFT;

import io.replistore.api.config.ConfigOptions;
import io.replistore.core.internal.common.settings.Option.Trait;
import java.util.List;

/**
 * The options that only the Spring Boot starter reads. The other readers need them too, to tell
 * them from typos.
 */
public final class StarterOptions {
  /** The clock by which scheduled jobs fall due. */
  public enum JobClock {
    SYSTEM,
    MANUAL
  }

  /** When the workers and jobs that are beans start. */
  public enum WorkerStart {
    CONTEXT,
    IMMEDIATE,
    NEVER
  }

  static final Declarations ALL = new Declarations(RAFT, CLIENT, MEMORY);

  public static final Option<Boolean> ENABLED =
      ALL.add("enabled", FLAG)
          .byDefault(true)
          .means(
              "Whether to open a store. Without one, methods with OnLeader or OnPartitions do not run.");
  public static final Option<StoreKind> MODE =
      ALL.add("mode", Format.constant(StoreKind.class))
          .byDefault(RAFT)
          .means(
              "Where the store keeps its data: raft replicates it, client connects to other servers, and memory is for tests and development.");
  public static final Option<List<String>> ELECTIONS =
      ALL.add("elections", LIST)
          .byDefault(List.of())
          .with(Trait.VERBATIM)
          .means("Elections that this instance joins, besides those of methods with OnLeader.");
  public static final Option<JobClock> JOB_CLOCK =
      ALL.add("job-clock", Format.constant(JobClock.class))
          .byDefault(JobClock.SYSTEM)
          .means(
              "The clock of scheduled jobs. With manual, a test runs them by advancing the ManualTicker of its in-memory store.");
  public static final Option<WorkerStart> WORKER_START =
      ALL.add("worker-start", Format.constant(WorkerStart.class))
          .byDefault(WorkerStart.CONTEXT)
          .means(
              "When the workers and jobs that are beans start: with the application context, immediate when their bean is created, or never, for tests.");

  public static final Option<String> TLS_BUNDLE =
      ALL.add("tls.bundle", TEXT)
          .on(RAFT)
          .means("Name of an SSL bundle, instead of the PEM files.");
  public static final Option<String> CLIENT_TLS_BUNDLE =
      ALL.add("client.tls.bundle", TEXT)
          .on(CLIENT)
          .means("Name of an SSL bundle, instead of the PEM files.");
  public static final Option<String> GATEWAY_TLS_BUNDLE =
      ALL.add("gateway.tls.bundle", TEXT)
          .on(RAFT, MEMORY)
          .means("Name of an SSL bundle, instead of the PEM files.");

  public static final Option<String> REGISTRATION_SERVICE =
      ALL.add("registration.service", TEXT)
          .with(Trait.VERBATIM)
          .means(
              "Name of the service that this instance offers. It is not registered without one.");
  public static final Option<String> REGISTRATION_ADDRESS =
      ALL.add("registration.address", TEXT)
          .means(
              "Advertised address of the service. By default the store's advertised host and the web server's port.");

  public static final Option<String> CONFIG_PREFIX =
      ALL.add("config.prefix", TEXT)
          .with(Trait.VERBATIM)
          .means(
              "Prefix of the keys that become Spring properties, such as /config/application/. Without it, the store is not a property source.");
  public static final Option<Boolean> CONFIG_FAIL_FAST =
      ALL.add("config.fail-fast", FLAG)
          .byDefault(true)
          .means(
              "Whether the start fails if a stored configuration is invalid and no earlier valid one is known, or if a client cannot read it.");
  public static final Option<Integer> CONFIG_HISTORY_VERSIONS =
      ALL.add("config.history-versions", INT)
          .byDefault(ConfigOptions.DEFAULT.historyVersions())
          .between(0, 100)
          .means("Number of versions that the history of each configuration keeps, from 0 to 100.");

  private StarterOptions() {}
}
