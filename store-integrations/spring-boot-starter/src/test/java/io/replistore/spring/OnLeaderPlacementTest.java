package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Wherever an {@link OnLeader} method is, it runs on one instance, or the start fails. */
class OnLeaderPlacementTest {
  private static final List<Object> runs = new CopyOnWriteArrayList<>();
  private static final List<Object> events = new CopyOnWriteArrayList<>();

  private final ReplicatedStore store = InMemoryStore.create();

  /** Shared by the instances, which cannot close a namespace. */
  private final ReplicatedStore part = store.namespace("/app/");

  @AfterEach
  void close() {
    store.close();
    runs.clear();
    events.clear();
  }

  private ApplicationContextRunner single(Class<?>... beans) {
    return ReplistoreAutoConfigurationTest.RUNNER
        .withBean(ReplicatedStore.class, () -> part)
        .withUserConfiguration(beans);
  }

  /** Nothing connects to the address, because the application declares its own store. */
  private ApplicationContextRunner clustered(Class<?>... beans) {
    return single(beans).withPropertyValues("replistore.join=b=127.0.0.1:7400");
  }

  private static void runSchedules(ApplicationContext context) {
    var tasks = context.getBean(ScheduledTaskHolder.class).getScheduledTasks();
    assertThat(tasks).hasSize(1);
    tasks.forEach(task -> task.getTask().getRunnable().run());
  }

  @Configuration(proxyBeanMethods = false)
  @EnableScheduling
  static class Scheduling {}

  static class Listener {
    @EventListener
    void onGranted(LeadershipGranted event) {
      events.add(event);
    }
  }

  static class Cron {
    @Scheduled(cron = "${cron:0 0 0 29 2 *}")
    @OnLeader("default")
    public void job() {
      runs.add(this);
    }
  }

  public static class UsesOptionalDependency {
    public void use(ReplicatedStore absent) {}
  }

  /** Sees only the JDK, so the signatures of the copied class cannot be resolved. */
  private static final class IsolatingLoader extends ClassLoader {
    IsolatingLoader() {
      super(null);
    }

    Class<?> copy(Class<?> type) throws IOException {
      String file = "/" + type.getName().replace('.', '/') + ".class";
      try (InputStream in = type.getResourceAsStream(file)) {
        byte[] code = in.readAllBytes();
        return defineClass(type.getName(), code, 0, code.length);
      }
    }
  }

  @Test
  void registeredSingletonRefersToAnAbsentClass_starts() throws Exception {
    Object bean =
        new IsolatingLoader().copy(UsesOptionalDependency.class).getConstructor().newInstance();
    clustered()
        .withInitializer(context -> context.getBeanFactory().registerSingleton("library", bean))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void scheduleIsDisabledOnTheFirstInstance_directCallsRunAndTheSecondLeads(boolean byCron) {
    ApplicationContextRunner disabled =
        byCron
            ? clustered(Cron.class, Listener.class, Scheduling.class).withPropertyValues("cron=-")
            : clustered(Cron.class, Listener.class);
    disabled.run(first -> {
      for (int i = 0; i < 20; i++) {
        first.getBean(Cron.class).job();
      }
      assertThat(runs).hasSize(20);
      clustered(Cron.class, Scheduling.class)
          .run(second -> {
            await().until(() -> second.getBean(LeaderElections.class).isLeader("default"));
            first.getBean(Cron.class).job();
            runSchedules(second);
            assertThat(runs).hasSize(21);
            assertThat(events).isEmpty();
          });
    });
  }

  @Test
  void beanInitializedWithoutAName_isProxied() {
    single(Scheduling.class)
        .run(context -> {
          Object job = context.getAutowireCapableBeanFactory().initializeBean(new Needed(), null);
          assertThat(AopUtils.isAopProxy(job)).isTrue();
        });
  }

  static class AfterSingletons implements SmartInitializingSingleton {
    @Override
    @OnLeader("default")
    public void afterSingletonsInstantiated() {
      runs.add(this);
    }
  }

  static class CallerDuringInit {
    CallerDuringInit(Cron cron) {
      cron.job();
    }
  }

  @Test
  void calledBeforeTheListenersExist_runsAndPublishesTheGrantLater() {
    clustered(Cron.class, CallerDuringInit.class, Listener.class, Scheduling.class)
        .run(context -> {
          assertThat(runs).hasSize(1);
          await().until(() -> events.size() == 1);
        });
  }

  static class Needed {
    @EventListener(ContextRefreshedEvent.class)
    @OnLeader("default")
    public void migrate() {
      runs.add(this);
    }
  }

  static class Processor implements BeanPostProcessor, Ordered {
    Processor(Needed unused) {}

    @Override
    public int getOrder() {
      return 0;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Import({Needed.class, Processor.class})
  static class NeededByProcessor {}

  @ParameterizedTest
  @ValueSource(classes = {AfterSingletons.class, NeededByProcessor.class})
  void calledDuringTheStart_runsOnTheFirstInstanceOnly(Class<?> bean) {
    clustered(bean)
        .run(first -> {
          assertThat(runs).hasSize(1);
          clustered(bean).run(second -> assertThat(second).hasNotFailed());
          assertThat(runs).hasSize(1);
        });
  }

  static class InCycle extends Cron {
    @Autowired Partner partner;
  }

  static class Partner {
    @Autowired InCycle job;
  }

  /** Proxies the job, as a transaction would. */
  @Configuration(proxyBeanMethods = false)
  static class Advice {
    @Bean
    static DefaultAdvisorAutoProxyCreator proxies() {
      var creator = new DefaultAdvisorAutoProxyCreator();
      creator.setProxyTargetClass(true);
      creator.setOrder(Ordered.HIGHEST_PRECEDENCE);
      return creator;
    }

    @Bean
    static NameMatchMethodPointcutAdvisor advisor() {
      MethodInterceptor recording =
          call -> {
            events.add(call.getMethod());
            return call.proceed();
          };
      var advisor = new NameMatchMethodPointcutAdvisor(recording);
      advisor.setMappedName("job");
      return advisor;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void beanCycle_schedulerAndPartnerCallTheSameProxy(boolean isAdvised) {
    ApplicationContextRunner plain =
        clustered(InCycle.class, Partner.class, Scheduling.class).withAllowCircularReferences(true);
    ApplicationContextRunner instance =
        isAdvised ? plain.withUserConfiguration(Advice.class) : plain;
    instance.run(first -> {
      assertThat(first.getBean(Partner.class).job).isSameAs(first.getBean(InCycle.class));
      runSchedules(first);
      instance.run(second -> {
        runSchedules(second);
        second.getBean(Partner.class).job.job();
      });
      assertThat(runs).hasSize(1);
      assertThat(events).hasSize(isAdvised ? 1 : 0);
    });
  }

  static class Initializing implements InitializingBean {
    @Override
    @OnLeader("default")
    public void afterPropertiesSet() {
      runs.add(this);
    }
  }

  static class Disposable implements DisposableBean {
    @Override
    @OnLeader("default")
    public void destroy() {
      runs.add(this);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class InitMethod {
    @Bean(initMethod = "job")
    Cron cron() {
      return new Cron();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Initializing.class, Disposable.class, InitMethod.class})
  void lifecycleCallback_failsInAClusterBeforeItRunsAndRunsOnASingleInstance(Class<?> bean) {
    clustered(bean)
        .run(c -> assertThat(c).getFailure().rootCause().hasMessageContaining("@EventListener"));
    assertThat(runs).isEmpty();

    single(bean).run(context -> assertThat(context).hasNotFailed());
    assertThat(runs).hasSize(1);
  }

  @Configuration(proxyBeanMethods = false)
  static class DeclaresTheStore extends Initializing {
    @Bean
    ReplicatedStore store() {
      return InMemoryStore.create();
    }
  }

  @Test
  void lifecycleCallback_inABeanThatTheStoreNeeds_failsOnlyInACluster() {
    ApplicationContextRunner instance =
        ReplistoreAutoConfigurationTest.RUNNER.withUserConfiguration(DeclaresTheStore.class);
    instance.run(context -> assertThat(context).hasNotFailed());
    instance
        .withPropertyValues("replistore.join=b=127.0.0.1:7400")
        .run(c -> assertThat(c).getFailure().hasMessageContaining("@EventListener"));
  }

  static class NeededAndScheduled extends Needed {
    @Scheduled(cron = "0 0 0 29 2 *")
    @OnLeader("default")
    public void job() {}
  }

  static final class NeededAndFinal extends Needed {}

  @ParameterizedTest
  @ValueSource(classes = {NeededAndScheduled.class, NeededAndFinal.class})
  void beanOfAPostProcessor_cannotWork_failsOnlyInACluster(Class<?> bean) {
    single(bean, Processor.class, Scheduling.class).run(c -> assertThat(c).hasNotFailed());
    clustered(bean, Processor.class, Scheduling.class)
        .run(c -> assertThat(c).getFailure().hasMessageStartingWith("@OnLeader on "));
  }
}
