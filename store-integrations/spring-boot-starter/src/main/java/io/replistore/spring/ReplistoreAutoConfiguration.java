package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.JobThreads;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.spring.internal.config.RefreshedWork;
import io.replistore.spring.internal.jobs.JobLifecycle;
import io.replistore.spring.internal.jobs.JobPostProcessor;
import io.replistore.spring.internal.jobs.Jobs;
import io.replistore.spring.internal.jobs.OverdueRunInterrupter;
import io.replistore.spring.internal.jobs.WorkerBeans;
import io.replistore.spring.internal.properties.ConditionalOnStore;
import io.replistore.spring.internal.properties.MemoryMode;
import io.replistore.spring.internal.properties.PropertyReader;
import io.replistore.spring.internal.properties.Switch;
import io.replistore.spring.internal.properties.SwitchedBeans;
import io.replistore.spring.internal.store.InstanceRegistration;
import io.replistore.spring.internal.store.StoreFactory;
import io.replistore.spring.internal.store.TlsBundles;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;

/**
 * Declares the store and the beans built on it. Each backs off if the application declares its own.
 *
 * <p><b>Shutdown order.</b> The instance deregisters, so that it receives no new requests. The web
 * server finishes its in-flight requests. The instance drains its worker beans, resigns its
 * leaderships and hands over its partitions. Finally the store closes, after all beans that depend
 * on it, which releases the locks that are still held.
 */
@AutoConfiguration
public class ReplistoreAutoConfiguration {
  /** Called by Spring Boot. */
  public ReplistoreAutoConfiguration() {}

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static SwitchedBeans replistoreSwitchedBeans(Environment environment) {
    return new SwitchedBeans(environment);
  }

  /** Needed even without a store, or {@link OnLeader} methods would run on every instance. */
  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static JobPostProcessor replistoreOnLeaderPostProcessor(
      ObjectProvider<LeaderElections> elections,
      ObjectProvider<JobLifecycle> groups,
      ConfigurableListableBeanFactory beans,
      Environment environment) {
    return new JobPostProcessor(
        new Jobs(elections, LeaderElections::registry, groups),
        beans,
        PropertyReader.value(environment, StarterOptions.WORKER_START));
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static Jobs replistoreJobs(JobPostProcessor processor) {
    return processor.jobs();
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static MergedBeanDefinitionPostProcessor replistoreOnLeaderCycleCompleter(
      JobPostProcessor processor) {
    return processor.cycleCompleter();
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnStore
  @Import({PropertySourceConfiguration.class, GatewayConfiguration.class})
  static class StoreConfiguration {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static WorkerBeans replistoreWorkerBeans(
        ConfigurableListableBeanFactory beans, Environment environment) {
      return new WorkerBeans(beans, PropertyReader.value(environment, StarterOptions.WORKER_START));
    }

    /** No other bean needs a worker, so lazy initialization would never create it. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LazyInitializationExcludeFilter replistoreEagerWorkers() {
      return (name, definition, type) -> WorkerBeans.isWorker(type);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static RefreshedWork replistoreRefreshedWork(
        ConfigurableApplicationContext context, WorkerBeans workers, JobPostProcessor processor) {
      return new RefreshedWork(context, workers, processor.jobs());
    }

    @Bean
    Settings replistoreWrittenProperties(Environment environment, ResourceLoader loader) {
      Settings settings = PropertyReader.read(environment);
      String gateway =
          ServiceOptions.gatewayEnabledBy(settings::find).map(Option::property).orElse(null);
      if (gateway != null
          && !ClassUtils.isPresent(GatewayConfiguration.GATEWAY_CLASS, loader.getClassLoader())) {
        throw new InvalidConfigException(
            gateway,
            settings.texts().getOrDefault(gateway, ""),
            "needs the dependency io.replistore:store-gateway, which is not on the class path");
      }
      return settings;
    }

    @Bean
    StoreFactory replistoreFactory(
        Settings settings,
        Environment environment,
        ResourceLoader loader,
        ObjectProvider<SslBundles> bundles) {
      return new StoreFactory(
          settings,
          PropertyReader.text(environment, "spring.application.name").orElse("application"),
          loader.getClassLoader(),
          new TlsBundles(bundles::getIfAvailable));
    }

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    ReplicatedStore replistore(
        StoreFactory replistoreFactory,
        ObjectProvider<RaftStoreCustomizer> customizers,
        Settings settings,
        Environment environment) {
      if (settings.mode() == StoreKind.MEMORY) {
        MemoryMode.requireNotOverridden(environment);
      }
      return replistoreFactory.open(customizers.orderedStream());
    }

    @Bean
    @ConditionalOnMissingBean
    Coordination replistoreCoordination(ReplicatedStore store) {
      return store.coordination();
    }

    @Bean
    @ConditionalOnMissingBean
    ServiceRegistry replistoreServiceRegistry(Coordination coordination) {
      return coordination.registry("services");
    }

    @Bean
    @ConditionalOnMissingBean
    LeaderElections replistoreElections(
        ReplicatedStore store, ApplicationEventPublisher events, Settings settings) {
      JobThreads threads =
          switch (settings.get(StarterOptions.JOB_CLOCK)) {
            case SYSTEM -> JobThreads.system();
            case MANUAL -> onManualClock(store);
          };
      return new LeaderElections(
          store,
          events,
          settings.get(StarterOptions.ELECTIONS),
          settings.get(Options.SESSION_TTL),
          threads);
    }

    private static JobThreads onManualClock(ReplicatedStore store) {
      if (store.coordination() instanceof SessionSource.Provider own) {
        JobThreads threads = JobThreads.of(own.sessions().context());
        if (threads.isInline()) {
          return threads;
        }
      }
      throw new InvalidConfigException(
          "replistore.job-clock",
          "manual",
          "needs a ReplicatedStore bean with a manual clock, such as"
              + " InMemoryStore.create(o -> o.ticker(clock))");
    }

    /** Joins on the same store, and under the same name, as the first bean of elections. */
    @Bean
    JobLifecycle replistorePartitionGroups(List<LeaderElections> elections) {
      return new JobLifecycle(new JobRegistry(() -> elections.getFirst().registry().host()));
    }

    @Bean
    OverdueRunInterrupter replistoreOverdueRunInterrupter(JobPostProcessor processor) {
      // Not from the bean of the jobs, because Spring stops a bean's dependents before the bean.
      return new OverdueRunInterrupter(processor.jobs());
    }

    @Bean
    @ConditionalOnMissingBean
    LiveConfigurations replistoreConfigurations(Coordination coordination) {
      return new LiveConfigurations(coordination);
    }

    @Bean
    @ConditionalOnStore(with = Switch.REGISTRATION)
    InstanceRegistration replistoreRegistration(
        ReplicatedStore store,
        ServiceRegistry registry,
        Settings settings,
        ApplicationContext context,
        StoreFactory replistoreFactory) {
      return new InstanceRegistration(
          store.cluster().self(), registry, settings, context, replistoreFactory);
    }
  }
}
