package io.replistore.spring;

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
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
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
 * Restricts {@link OnLeader} methods to the leader, and joins their elections. Like {@code @Async},
 * it uses Spring's own proxies and needs no AspectJ.
 */
final class OnLeaderPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements BeanFactoryPostProcessor, SmartInitializingSingleton, EmbeddedValueResolverAware {
  private static final long serialVersionUID = 1;
  private static final Logger log = LoggerFactory.getLogger(OnLeaderPostProcessor.class);

  private final transient ObjectProvider<LeaderElections> elections;

  /** The election for each annotation value; resolved once, because properties may change. */
  private final transient Map<String, String> names = new ConcurrentHashMap<>();

  /** The methods of all beans so far, with their annotations. */
  private final transient Map<Method, OnLeader> jobs = new ConcurrentHashMap<>();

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
  private final transient OnLeaderMisuse misuse;
  private transient StringValueResolver placeholders = value -> value;
  private volatile boolean canJoin;

  OnLeaderPostProcessor(
      ObjectProvider<LeaderElections> elections, ConfigurableListableBeanFactory beans) {
    this.elections = elections;
    this.beans = beans;
    this.misuse = new OnLeaderMisuse(beans);
    this.advisor =
        new DefaultPointcutAdvisor(
            // Also matches an annotation on an implemented or overridden method.
            new AnnotationMatchingPointcut(null, OnLeader.class, true), new OnlyOnLeader());
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true);
    // Before @Scheduled is processed, so that the scheduler calls the proxy.
    setOrder(Ordered.LOWEST_PRECEDENCE - 1);
  }

  @Override
  public void setEmbeddedValueResolver(StringValueResolver resolver) {
    placeholders = resolver;
  }

  /** Covers the beans that other post-processors need, which exist before this is registered. */
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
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
    for (Method method : OnLeaderMethods.ofUnprocessed(bean)) {
      if (!OnLeaderMethods.schedules(method).isEmpty()) {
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
    for (Method method : OnLeaderMethods.of(bean).keySet()) {
      AbstractBeanDefinition definition =
          name != null && beans.containsBeanDefinition(name)
              ? (AbstractBeanDefinition) beans.getMergedBeanDefinition(name)
              : null;
      if (OnLeaderMethods.isLifecycleCallback(method, bean, definition)) {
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
    if (!OnLeaderMethods.of(bean).isEmpty()) {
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
    for (Method method : OnLeaderMethods.of(bean).keySet()) {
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
    Map<Method, OnLeader> methods = OnLeaderMethods.of(bean);
    if (methods.isEmpty()) {
      return bean;
    }
    methods
        .keySet()
        .forEach(method -> OnLeaderMethods.check(method, AopUtils.getTargetClass(bean)));
    Object proxy = super.postProcessAfterInitialization(bean, name);
    jobs.putAll(methods);
    if (beans.isConfigurationFrozen()) { // Placeholders may be unknown before.
      methods.values().forEach(this::electionOf);
    }
    if (canJoin) {
      join(methods);
    }
    return proxy;
  }

  private String electionOf(OnLeader annotation) {
    return names.computeIfAbsent(annotation.value(), this::resolve);
  }

  private String expand(String value) {
    return Objects.requireNonNullElse(placeholders.resolveStringValue(value), "");
  }

  private String resolve(String value) {
    String name = expand(value);
    if (name.isEmpty() || name.contains("${")) {
      throw new IllegalStateException(
          "@OnLeader(\"%s\") resolves to \"%s\", which is not an election name; set the property"
              .formatted(value, name));
    }
    return name;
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
      for (Method method : OnLeaderMethods.ofUnprocessed(bean)) {
        misuse.add(
            method,
            "would run on every instance: the bean \"%s\" has no proxy. Declare it as an ordinary bean that no post-processor needs"
                .formatted(name));
      }
    }
  }

  private void join(Map<Method, OnLeader> methods) {
    List<String> affected = methods.values().stream().map(this::electionOf).distinct().toList();
    LeaderElections all = elections.getIfAvailable();
    if (all == null) {
      log.warn(
          "@OnLeader methods do not run because replistore.enabled is false names={}", affected);
      return;
    }
    methods.forEach(
        (method, annotation) -> {
          if (!isDisabled(method)) {
            all.join(electionOf(annotation));
          }
        });
    jobs.forEach(
        (method, annotation) -> {
          String election = electionOf(annotation);
          if (isDisabled(method) && all.names().contains(election) && warned.add(method)) {
            log.warn(
                "a job is disabled here, but this instance is a candidate in its election; no"
                    + " instance runs it while this one leads. If it is enabled elsewhere, give it"
                    + " its own name in @OnLeader election={} method=\"{}\"",
                election,
                method);
          }
        });
  }

  /** Whether it has a schedule that never fires here. Leading would then keep it from running. */
  private boolean isDisabled(Method method) {
    return disabled.computeIfAbsent(
        method,
        unknown -> {
          Set<Scheduled> schedules = OnLeaderMethods.schedules(method);
          Class<?> scheduler = ScheduledAnnotationBeanPostProcessor.class;
          return !schedules.isEmpty()
              && (beans.getBeanNamesForType(scheduler, true, false).length == 0
                  || schedules.stream().allMatch(s -> OnLeaderMethods.isDisabled(s, this::expand)));
        });
  }

  private final class OnlyOnLeader implements MethodInterceptor {
    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
      Object target = invocation.getThis();
      Method method =
          AopUtils.getMostSpecificMethod(
              invocation.getMethod(), target == null ? null : target.getClass());
      OnLeader annotation = OnLeaderMethods.annotationOf(method);
      if (annotation == null) {
        return invocation.proceed();
      }
      LeaderElections all = elections.getIfAvailable();
      if (all == null) {
        return null; // Without a store there is no leader.
      }
      String election = electionOf(annotation);
      if (isDisabled(method)) {
        all.joinForOneRun(election, invocation::proceed);
      } else {
        JoinedElection.Schedule schedule =
            OnLeaderMethods.isScheduledCall(method)
                ? new JoinedElection.Schedule(target, method)
                : null;
        all.runIfLeader(election, schedule, invocation::proceed);
      }
      return null;
    }
  }
}
