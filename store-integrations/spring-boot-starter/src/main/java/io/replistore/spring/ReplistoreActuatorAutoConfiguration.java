package io.replistore.spring;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.observation.ObservationRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.micrometer.ReplistoreMetrics;
import io.replistore.micrometer.ReplistoreObservations;
import io.replistore.micrometer.internal.JobMeters;
import io.replistore.spring.internal.actuator.AdminAccess;
import io.replistore.spring.internal.actuator.AnnotatedJobs;
import io.replistore.spring.internal.actuator.ApplicationState;
import io.replistore.spring.internal.actuator.ClientEndpoint;
import io.replistore.spring.internal.actuator.ClientExtension;
import io.replistore.spring.internal.actuator.MalformedChanges;
import io.replistore.spring.internal.actuator.MembershipOperations;
import io.replistore.spring.internal.actuator.ReactiveWrites;
import io.replistore.spring.internal.actuator.StoreHealth;
import io.replistore.spring.internal.actuator.WebOperations;
import io.replistore.spring.internal.config.StorePropertySource;
import io.replistore.spring.internal.jobs.JobLifecycle;
import io.replistore.spring.internal.jobs.Jobs;
import io.replistore.spring.internal.properties.ConditionalOnStore;
import io.replistore.spring.internal.properties.PropertiesReport;
import io.replistore.spring.internal.properties.Switch;
import io.replistore.spring.internal.store.StoreFactory;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Configures metrics, tracing, health and the endpoint, each if its dependencies are present. */
@AutoConfiguration(
    after = ReplistoreAutoConfiguration.class,
    afterName =
        "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration")
@ConditionalOnStore
@ConditionalOnBean({ReplicatedStore.class, StoreFactory.class})
public class ReplistoreActuatorAutoConfiguration {
  /** Called by Spring Boot. */
  public ReplistoreActuatorAutoConfiguration() {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  static class MetricsConfiguration {
    @Bean
    @ConditionalOnMissingBean
    ReplistoreMetrics replistoreMetrics(ReplicatedStore store, StoreFactory factory) {
      return new ReplistoreMetrics(store, Tags.of("cluster", factory.cluster()));
    }

    /** For the annotations; {@link ReplistoreMetrics} binds the plain jobs. */
    @Bean
    JobMeters replistoreJobMeters(
        Jobs jobs, JobLifecycle groups, ReplicatedStore store, StoreFactory factory) {
      return new JobMeters(
          new AnnotatedJobs(jobs, groups.registry()),
          Tags.of("cluster", factory.cluster(), "member", store.cluster().self().name()));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.observation.MeterObservationHandler")
  @ConditionalOnBean(type = "io.micrometer.observation.ObservationRegistry")
  static class TracingConfiguration {
    @Bean
    @ConditionalOnMissingBean
    ReplistoreObservations replistoreObservations(
        ReplicatedStore store, ObservationRegistry registry) {
      return new ReplistoreObservations(store, registry);
    }

    /** Spring Boot creates a timer for each observation, which would duplicate our metrics. */
    @Bean
    static MeterFilter replistoreObservationsMeterFilter() {
      return MeterFilter.deny(id ->
          Stream.of(ReplistoreObservations.NAME, ReplistoreObservations.ACQUISITION_NAME)
              .anyMatch(
                  name -> id.getName().equals(name) || id.getName().equals(name + ".active")));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
  static class EndpointConfiguration {
    /** Must be declared first, because an AOT build has the member's endpoint too. */
    @Bean
    @ConditionalOnStore(with = Switch.CLIENT)
    @ConditionalOnMissingBean(ReplistoreEndpoint.class)
    @ConditionalOnAvailableEndpoint(ClientEndpoint.class)
    ClientEndpoint replistoreClientEndpoint(ReplicatedStore store, Jobs jobs) {
      return new ClientEndpoint(
          new ReplistoreEndpoint(store.cluster(), new ApplicationState(store, jobs)::describe));
    }

    @Bean
    @ConditionalOnStore(with = Switch.CLIENT)
    @ConditionalOnBean(ClientEndpoint.class)
    @Conditional(WebOperations.NoOtherExtension.class)
    ClientExtension replistoreClientExtension(
        ReplicatedStore store,
        Environment environment,
        ObjectProvider<SanitizingFunction> functions) {
      return new ClientExtension(new AdminAccess(store, environment, functions));
    }

    @Bean
    @ConfigurationProperties("replistore")
    PropertiesReport replistoreProperties(Settings settings) {
      return PropertiesReport.of(settings);
    }

    /** For {@code env} and {@code configprops}, which can be configured to show all values. */
    @Bean
    @ConditionalOnStore(with = Switch.CLIENT)
    static SanitizingFunction replistorePasswordSanitizer() {
      return data ->
          data.getKey().replaceAll("[._-]", "").equalsIgnoreCase("replistoreClientPassword")
              ? data.withSanitizedValue()
              : data;
    }

    @Bean
    @ConditionalOnStore(without = Switch.CLIENT)
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(ReplistoreEndpoint.class)
    ReplistoreEndpoint replistoreEndpoint(ReplicatedStore store, Jobs jobs) {
      return new ReplistoreEndpoint(store.cluster(), new ApplicationState(store, jobs)::describe);
    }

    @Bean
    @ConditionalOnStore(with = Switch.MEMBERSHIP_ACCESS, without = Switch.CLIENT)
    @ConditionalOnAvailableEndpoint(ReplistoreEndpoint.class)
    MembershipOperations replistoreMembershipOperations(
        ReplistoreEndpoint endpoint,
        ReplicatedStore store,
        Environment environment,
        ObjectProvider<SanitizingFunction> functions) {
      return new MembershipOperations(
          endpoint, new AdminAccess(store, environment, functions), store.cluster());
    }

    /** The membership operations include these. */
    @Bean
    @ConditionalOnStore(without = {Switch.MEMBERSHIP_ACCESS, Switch.CLIENT})
    @Conditional(WebOperations.NoOtherExtension.class)
    @ConditionalOnAvailableEndpoint(ReplistoreEndpoint.class)
    WebOperations replistoreWebOperations(
        ReplistoreEndpoint endpoint,
        ReplicatedStore store,
        Environment environment,
        ObjectProvider<SanitizingFunction> functions) {
      return new WebOperations(endpoint, new AdminAccess(store, environment, functions));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class ReactiveConfiguration {
    @Bean
    ReactiveWrites replistoreReactiveWrites(ObjectProvider<PathMappedEndpoints> endpoints) {
      return new ReactiveWrites(endpoints.getIfAvailable());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnStore(with = Switch.CONFIG_CHANGES)
  static class ServletConfiguration {
    @Bean
    MalformedChanges replistoreMalformedChanges() {
      return new MalformedChanges();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnStore(with = Switch.HEALTH)
  static class HealthConfiguration {
    @Bean
    @ConditionalOnMissingBean(name = "replistoreLivenessHealthIndicator")
    HealthIndicator replistoreLivenessHealthIndicator(ReplicatedStore store) {
      return () -> health(StoreHealth.liveness(store));
    }

    @Bean
    @ConditionalOnMissingBean(name = "replistoreReadinessHealthIndicator")
    HealthIndicator replistoreReadinessHealthIndicator(ReplicatedStore store) {
      return () -> health(StoreHealth.readiness(store));
    }

    @Bean
    @ConditionalOnMissingBean(name = "replistoreHealthIndicator")
    HealthIndicator replistoreHealthIndicator(
        ReplicatedStore store, Jobs jobs, ObjectProvider<StorePropertySource> source) {
      return () ->
          health(StoreHealth.overall(store).with(jobs).withProperties(source.getIfUnique()));
    }

    private static Health health(StoreHealth health) {
      return Health.status(health.status()).withDetails(health.details()).build();
    }
  }
}
