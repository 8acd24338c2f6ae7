package io.replistore.spring.internal.jobs;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.StarterOptions.WorkerStart;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Restricts {@link OnLeader} methods to the leader and {@link OnPartitions} methods to the owned
 * partitions, and joins their elections and groups. Like {@code @Async}, it uses Spring's own
 * proxies and needs no AspectJ.
 */
public final class JobPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements BeanFactoryPostProcessor, SmartInitializingSingleton {
  private static final long serialVersionUID = 1;
  private static final Log log = Slf4jLog.of(JobPostProcessor.class);

  private final transient JobCatalog catalog;

  // The next three allow null, which libraries pass to initializeBean as the bean name.

  /** The names of the beans that were processed during the start. */
  private final transient Set<String> processed = Collections.synchronizedSet(new HashSet<>());

  /** The proxies that were injected in a bean cycle, by bean name, until the bean is complete. */
  private final transient Map<String, Object> earlyProxies =
      Collections.synchronizedMap(new HashMap<>());

  /** What {@link #cycleCompleter} returns in place of each of those proxies. */
  private final transient Map<String, Object> earlyTargets =
      Collections.synchronizedMap(new HashMap<>());

  private final transient ConfigurableListableBeanFactory beans;
  private final transient JobMisuse misuse;

  public JobPostProcessor(Jobs jobs, ConfigurableListableBeanFactory beans, WorkerStart start) {
    this.catalog = new JobCatalog(jobs, beans, start != WorkerStart.NEVER);
    this.beans = beans;
    this.misuse = new JobMisuse(beans);
    this.advisor =
        new DefaultPointcutAdvisor(
            // Also matches an annotation on an implemented or overridden method.
            new ComposablePointcut(new AnnotationMatchingPointcut(null, OnLeader.class, true))
                .union(new AnnotationMatchingPointcut(null, OnPartitions.class, true)),
            new JobInterceptor(catalog));
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true);
    // Before @Scheduled is processed, so that the scheduler calls the proxy.
    setOrder(Ordered.LOWEST_PRECEDENCE - 1);
  }

  public Jobs jobs() {
    return catalog.jobs();
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    PartitionScheduling.install(factory);
    // Covers the beans that other post-processors need, which exist before this is registered.
    factory.addBeanPostProcessor(
        new SmartInstantiationAwareBeanPostProcessor() {
          // Injected in a cycle without a proxy; Spring would reject a later one.
          private final Set<String> injected = Collections.synchronizedSet(new HashSet<>());

          @Override
          public Object getEarlyBeanReference(Object bean, String name) {
            injected.add(name);
            return bean;
          }

          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return isRegistered() || injected.contains(name) ? bean : processEarly(bean, name);
          }
        });
  }

  private boolean isRegistered() {
    return !(beans instanceof AbstractBeanFactory factory)
        || factory.getBeanPostProcessors().contains(this);
  }

  private Object processEarly(Object bean, String name) {
    for (Method method : JobMethods.ofUnprocessed(AopUtils.getTargetClass(bean))) {
      if (!JobMethods.schedules(method).isEmpty()) {
        misuse.add(
            method,
            "never runs: a BeanPostProcessor needs its bean, so Spring ignores @Scheduled. Inject"
                + " the bean there with @Lazy or ObjectProvider");
      }
    }
    try {
      return postProcessAfterInitialization(postProcessBeforeInitialization(bean, name), name);
    } catch (IllegalStateException | AopConfigException e) {
      processed.remove(name); // It is reported as a bean without a proxy.
      return bean;
    }
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    for (Method method : JobMethods.of(bean).keySet()) {
      AbstractBeanDefinition definition =
          name != null && beans.containsBeanDefinition(name)
              ? (AbstractBeanDefinition) beans.getMergedBeanDefinition(name)
              : null;
      if (JobMethods.isLifecycleCallback(method, bean, definition)) {
        misuse.add(
            method,
            "would run on every instance: Spring calls init and destroy methods without a proxy."
                + " Use @EventListener(ApplicationReadyEvent.class) or"
                + " @EventListener(ContextClosedEvent.class) instead");
      }
    }
    return bean;
  }

  /** Discards the proxy of an earlier attempt to create the bean, which has failed. */
  @Override
  public boolean postProcessAfterInstantiation(Object bean, String name) {
    earlyProxies.remove(name);
    return true;
  }

  /** Injects the proxy into the other beans of a cycle. */
  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    Object proxy = proxy(bean, name);
    if (!JobMethods.of(bean).isEmpty()) {
      earlyProxies.put(name, proxy);
    }
    return proxy;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!catalog.isStarted()) {
      processed.add(name);
    }
    Object early = earlyProxies.get(name);
    if (early == null) {
      return withPartitionsScheduled(proxy(bean, name));
    }
    for (Method method : JobMethods.of(bean).keySet()) {
      if (bean instanceof ApplicationListener && method.getName().equals("onApplicationEvent")) {
        misuse.add(
            method,
            "would run on every instance: Spring calls an ApplicationListener in a bean cycle"
                + " without a proxy. Use @EventListener, or break the cycle with @Lazy");
      }
    }
    earlyTargets.put(name, bean);
    return withPartitionsScheduled(early);
  }

  private Object withPartitionsScheduled(Object proxy) {
    if (!(proxy instanceof AopInfrastructureBean)
        && JobMethods.hasScheduledPartitions(AopUtils.getTargetClass(proxy))
        && beans instanceof AbstractBeanFactory factory) {
      for (BeanPostProcessor processor : factory.getBeanPostProcessors()) {
        if (processor.getClass() == ScheduledAnnotationBeanPostProcessor.class) {
          SpringInternals.scheduleOn((ScheduledAnnotationBeanPostProcessor) processor, proxy);
        }
      }
    }
    return proxy;
  }

  /**
   * In a cycle, {@code @Scheduled} must be given the proxy, but Spring requires the last
   * post-processor to return the bean itself, which it then replaces with the injected proxy. The
   * result is of the kind that Spring orders last, like the processor of {@code @Scheduled}.
   */
  public MergedBeanDefinitionPostProcessor cycleCompleter() {
    return new MergedBeanDefinitionPostProcessor() {
      @Override
      public void postProcessMergedBeanDefinition(
          RootBeanDefinition definition, Class<?> type, String name) {}

      @Override
      @SuppressWarnings("ReferenceEquality") // A proxy may equal its target.
      public Object postProcessAfterInitialization(Object bean, String name) {
        Object target = earlyTargets.remove(name);
        return earlyProxies.remove(name) == bean && target != null ? target : bean;
      }
    };
  }

  private Object proxy(Object bean, String name) {
    Map<Method, Annotation> methods = JobMethods.of(bean);
    if (methods.isEmpty()) {
      return bean;
    }
    methods.keySet().forEach(method -> JobMethods.check(method, AopUtils.getTargetClass(bean)));
    Object proxy = super.postProcessAfterInitialization(bean, name);
    catalog.add(ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)), methods.keySet());
    return proxy;
  }

  /** Joins this late because a class with such a method may declare a bean that the store needs. */
  @Override
  public void afterSingletonsInstantiated() {
    jobs().start(); // may create lazy beans with jobs, whose lookup would be circular
    reportBeansWithoutProxy();
    misuse.report();
    catalog.start();
    processed.clear();
    // A singleton without a definition comes last, and so sees the scheduler that the others have
    // set.
    beans.registerSingleton("replistoreJobScheduling", (SchedulingConfigurer) this::interceptTasks);
  }

  private void interceptTasks(ScheduledTaskRegistrar registrar) {
    TaskScheduler scheduler = registrar.getScheduler();
    if (scheduler == null || !SpringInternals.canInspectTasks()) {
      log.warn(
          "cannot inspect Spring's scheduled tasks, so jobs run on their owners, but are neither recorded nor caught up");
    } else if (!catalog.isEmpty()
        || JobMethods.anyBean(beans, type -> !JobMethods.ofUnprocessed(type).isEmpty())) {
      registrar.setTaskScheduler(new JobScheduler(scheduler, catalog));
    }
  }

  private void reportBeansWithoutProxy() {
    for (String name : beans.getSingletonNames()) {
      Object bean = processed.contains(name) ? null : beans.getSingleton(name);
      if (bean == null || AopUtils.isAopProxy(bean)) {
        continue;
      }
      for (Method method : JobMethods.ofUnprocessed(AopUtils.getTargetClass(bean))) {
        JobMethods.requireName(method);
        misuse.add(
            method,
            "would run on every instance: the bean \"%s\" has no proxy. Declare it as an ordinary bean that no post-processor needs"
                .formatted(name));
      }
    }
  }
}
