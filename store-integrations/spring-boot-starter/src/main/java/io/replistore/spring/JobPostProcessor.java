package io.replistore.spring;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.spring.internal.PartitionGroups;
import io.replistore.spring.internal.PartitionScheduling;
import io.replistore.spring.internal.Schedule;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationListener;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.StringValueResolver;

/**
 * Restricts {@link OnLeader} methods to the leader and {@link OnPartitions} methods to the owned
 * partitions, and joins their elections and groups. Like {@code @Async}, it uses Spring's own
 * proxies and needs no AspectJ.
 */
final class JobPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements BeanFactoryPostProcessor, SmartInitializingSingleton, EmbeddedValueResolverAware {
  private static final long serialVersionUID = 1;
  private static final Logger log = LoggerFactory.getLogger(JobPostProcessor.class);

  private final transient ObjectProvider<LeaderElections> elections;

  private final transient ObjectProvider<PartitionGroups> groups;

  /** The count of each partition group. */
  private final transient Map<String, Integer> counts = new ConcurrentHashMap<>();

  /**
   * The election or group for each name in an annotation; resolved once, because properties may
   * change.
   */
  private final transient Map<String, String> names = new ConcurrentHashMap<>();

  /** The methods of all beans so far, with their annotations. */
  private final transient Map<Method, Annotation> jobs = new ConcurrentHashMap<>();

  // The next three allow null, which libraries pass to initializeBean as the bean name.

  /** The names of the beans that were processed during the start. */
  private final transient Set<String> processed = Collections.synchronizedSet(new HashSet<>());

  /** The proxies that were injected in a bean cycle, by bean name, until the bean is complete. */
  private final transient Map<String, Object> earlyProxies =
      Collections.synchronizedMap(new HashMap<>());

  /** What {@link #cycleCompleter} returns in place of each of those proxies. */
  private final transient Map<String, Object> earlyTargets =
      Collections.synchronizedMap(new HashMap<>());

  private final transient Map<Method, Boolean> disabled = new ConcurrentHashMap<>();
  private final transient Set<Method> warned = ConcurrentHashMap.newKeySet();
  private final transient ConfigurableListableBeanFactory beans;
  private final transient JobMisuse misuse;
  private transient StringValueResolver placeholders = value -> value;
  private volatile boolean canJoin;

  JobPostProcessor(
      ObjectProvider<LeaderElections> elections,
      ObjectProvider<PartitionGroups> groups,
      ConfigurableListableBeanFactory beans) {
    this.elections = elections;
    this.groups = groups;
    this.beans = beans;
    this.misuse = new JobMisuse(beans);
    this.advisor =
        new DefaultPointcutAdvisor(
            // Also matches an annotation on an implemented or overridden method.
            new ComposablePointcut(new AnnotationMatchingPointcut(null, OnLeader.class, true))
                .union(new AnnotationMatchingPointcut(null, OnPartitions.class, true)),
            new JobInterceptor());
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true);
    // Before @Scheduled is processed, so that the scheduler calls the proxy.
    setOrder(Ordered.LOWEST_PRECEDENCE - 1);
  }

  @Override
  public void setEmbeddedValueResolver(StringValueResolver resolver) {
    placeholders = resolver;
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    PartitionScheduling.install(factory);
    // Covers the beans that other post-processors need, which exist before this is registered.
    factory.addBeanPostProcessor(
        new SmartInstantiationAwareBeanPostProcessor() {
          /** Injected in a cycle without a proxy; Spring would reject a later one. */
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
    for (Method method : JobMethods.ofUnprocessed(bean)) {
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
    if (!canJoin) {
      processed.add(name);
    }
    Object early = earlyProxies.get(name);
    if (early == null) {
      return proxy(bean, name);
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
    return early;
  }

  /**
   * In a cycle, {@code @Scheduled} must be given the proxy, but Spring requires the last
   * post-processor to return the bean itself, which it then replaces with the injected proxy. The
   * result is of the kind that Spring orders last, like the processor of {@code @Scheduled}.
   */
  MergedBeanDefinitionPostProcessor cycleCompleter() {
    return new MergedBeanDefinitionPostProcessor() {
      @Override
      public void postProcessMergedBeanDefinition(
          RootBeanDefinition definition, Class<?> type, String name) {}

      @Override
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
    jobs.putAll(methods);
    if (beans.isConfigurationFrozen()) { // Placeholders may be unknown before.
      methods.values().forEach(this::nameOf);
    }
    if (canJoin) {
      join(methods);
    }
    return proxy;
  }

  /** The name of its election or group. */
  private String nameOf(Annotation annotation) {
    if (!(annotation instanceof OnPartitions partitions)) {
      return resolve(((OnLeader) annotation).value(), "@OnLeader", "an election");
    }
    String name = resolve(partitions.name(), "@OnPartitions", "a group");
    int count = counts.computeIfAbsent(name, first -> partitions.count());
    if (count != partitions.count()) {
      throw new IllegalStateException(
          "@OnPartitions has the counts %d and %d for the group \"%s\"; use one count, or two names"
              .formatted(count, partitions.count(), name));
    }
    return name;
  }

  private String expand(String value) {
    return Objects.requireNonNullElse(placeholders.resolveStringValue(value), "");
  }

  private String resolve(String value, String label, String kind) {
    return names.computeIfAbsent(
        value,
        unknown -> {
          String name = expand(value);
          if (name.isEmpty() || name.contains("${")) {
            throw new IllegalStateException(
                "%s(\"%s\") resolves to \"%s\", which is not %s name; set the property"
                    .formatted(label, value, name, kind));
          }
          return name;
        });
  }

  /** Joins this late because a class with such a method may declare a bean that the store needs. */
  @Override
  public void afterSingletonsInstantiated() {
    elections.getIfUnique(); // may create lazy beans with jobs, whose lookup would be circular
    reportBeansWithoutProxy();
    misuse.report();
    canJoin = true;
    processed.clear();
    if (!jobs.isEmpty()) {
      join(jobs);
    }
  }

  private void reportBeansWithoutProxy() {
    for (String name : beans.getSingletonNames()) {
      Object bean = processed.contains(name) ? null : beans.getSingleton(name);
      if (bean == null || AopUtils.isAopProxy(bean)) {
        continue;
      }
      for (Method method : JobMethods.ofUnprocessed(bean)) {
        misuse.add(
            method,
            "would run on every instance: the bean \"%s\" has no proxy. Declare it as an ordinary bean that no post-processor needs"
                .formatted(name));
      }
    }
  }

  private void join(Map<Method, Annotation> methods) {
    List<String> affected = methods.values().stream().map(this::nameOf).distinct().toList();
    LeaderElections all = elections.getIfAvailable();
    PartitionGroups allGroups = groups.getIfAvailable();
    methods.forEach(
        (method, annotation) -> {
          if (isDisabled(method)) {
            return;
          }
          if (annotation instanceof OnPartitions partitions && allGroups != null) {
            allGroups.join(nameOf(annotation), partitions.count());
          } else if (annotation instanceof OnLeader && all != null) {
            all.join(nameOf(annotation));
          }
        });
    if (all == null || (allGroups == null && !counts.isEmpty())) {
      log.warn(
          "@OnPartitions and @OnLeader methods do not run because replistore.enabled is false names={}",
          affected);
      return;
    }
    jobs.forEach(
        (method, annotation) -> {
          String name = nameOf(annotation);
          boolean isJoined =
              annotation instanceof OnLeader
                  ? all.names().contains(name)
                  : allGroups != null && allGroups.contains(name);
          if (isDisabled(method) && isJoined && warned.add(method)) {
            warnDisabled(method, annotation, name);
          }
        });
  }

  private static void warnDisabled(Method method, Annotation annotation, String name) {
    if (annotation instanceof OnLeader) {
      log.warn(
          "a job is disabled here, but this instance is a candidate in its election; no"
              + " instance runs it while this one leads. If it is enabled elsewhere, give it"
              + " its own name in @OnLeader election={} method=\"{}\"",
          name,
          method);
    } else {
      log.warn(
          "a job is disabled here, but this instance has joined its partition group; no"
              + " instance runs it for the partitions of this one. If it is enabled elsewhere,"
              + " give it its own name in @OnPartitions group={} method=\"{}\"",
          name,
          method);
    }
  }

  /** Whether it has a schedule that never fires here. Leading would then keep it from running. */
  private boolean isDisabled(Method method) {
    return disabled.computeIfAbsent(
        method,
        unknown -> {
          Set<Scheduled> schedules = JobMethods.schedules(method);
          Class<?> scheduler = ScheduledAnnotationBeanPostProcessor.class;
          return !schedules.isEmpty()
              && (beans.getBeanNamesForType(scheduler, true, false).length == 0
                  || schedules.stream().allMatch(s -> JobMethods.isDisabled(s, this::expand)));
        });
  }

  private final class JobInterceptor implements MethodInterceptor {
    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
      Object target = invocation.getThis();
      Method method =
          AopUtils.getMostSpecificMethod(
              invocation.getMethod(), target == null ? null : target.getClass());
      Annotation annotation = JobMethods.annotationOf(method);
      if (annotation == null) {
        return invocation.proceed();
      }
      if (annotation instanceof OnPartitions partitions) {
        runOnPartitions((ProxyMethodInvocation) invocation, method, partitions);
      } else {
        runOnLeader(invocation, method, annotation);
      }
      return null;
    }

    private void runOnLeader(MethodInvocation invocation, Method method, Annotation annotation)
        throws Throwable {
      LeaderElections all = elections.getIfAvailable();
      if (all == null) {
        return; // Without a store there is no leader.
      }
      String election = nameOf(annotation);
      if (isDisabled(method)) {
        all.joinForOneRun(election, invocation::proceed);
      } else {
        all.runIfLeader(election, scheduleOf(invocation, method), invocation::proceed);
      }
    }

    private void runOnPartitions(
        ProxyMethodInvocation invocation, Method method, OnPartitions annotation) throws Throwable {
      PartitionGroups all = groups.getIfAvailable();
      if (all == null) {
        return;
      }
      String group = nameOf(annotation);
      if (!isDisabled(method)) {
        all.join(group, annotation.count()); // The call may precede the start.
      }
      // Each clone passes through the remaining advice, so a partition gets its own transaction.
      all.run(
          group,
          (HeldPartition) invocation.getArguments()[0],
          scheduleOf(invocation, method),
          partition -> invocation.invocableClone(partition).proceed());
    }

    private @Nullable Schedule scheduleOf(MethodInvocation invocation, Method method) {
      return JobMethods.isScheduledCall(method) ? new Schedule(invocation.getThis(), method) : null;
    }
  }
}
