/**
 * A member of a replicated store in each instance of a Spring Boot application. Its beans are
 * auto-configured; applications use {@link io.replistore.spring.OnLeader}, {@link
 * io.replistore.spring.OnPartitions}, {@link io.replistore.spring.LeaderElections} and {@link
 * io.replistore.spring.LiveConfigurations}.
 *
 * <p>A {@code QueueWorker}, a {@code LeaderWorker} or a {@code ScheduledJob} that is a bean follows
 * the application context:
 *
 * <ul>
 *   <li><b>Start.</b> These beans start after all beans are ready. A {@code QueueWorker} also
 *       starts before any bean that depends on it is initialized. With {@code
 *       replistore.worker-start=immediate}, they run from their creation until they are destroyed,
 *       also while the context is paused; annotated jobs still follow the context. Use that if
 *       beans wait for a worker during the whole startup or shutdown. A handler may then run before
 *       event listeners are registered, and after its clients have stopped.
 *   <li>Shutdown. Workers drain after the web server. A worker that depends on a {@code
 *       SmartLifecycle} with a higher phase, such as the default phase, drains just before that
 *       bean stops. Other workers keep running.
 *   <li>Lazy initialization. {@code spring.main.lazy-initialization} does not apply to these beans.
 *       One with its own {@code @Lazy} starts when it is first used.
 *   <li>Refresh. After each refresh by Spring Cloud, the starter recreates the
 *       {@code @RefreshScope} beans that are workers or have schedules. A job keeps its interval,
 *       and waits for a run that is in progress. The beans are recreated after your listeners of
 *       {@code RefreshScopeRefreshedEvent}, even if one throws, or earlier if you call them. Until
 *       then, the instance is {@code DEGRADED}. If a bean cannot be created, the instance stays
 *       {@code DEGRADED}, and the starter logs an error and retries at the next refresh.
 *   <li>Pause. A context that is stopped or paused, as in Spring's test context cache, hands its
 *       work over to other instances. If there are none, a job with fixed times makes one late run
 *       afterwards.
 * </ul>
 *
 * <p>The starter reads {@code replistore.*} properties like {@code
 * RaftStoreConfig.Builder.settings}, with these differences:
 *
 * <ul>
 *   <li>{@code elections}, {@code config.prefix} and {@code registration.service} keep their
 *       quotes, with a warning, because they name keys in the store.
 *   <li>Placeholders are resolved. One that remains in a directory's name fails the start.
 * </ul>
 *
 * <p>When the store is a property source, the starter checks each change against the
 * {@code @ConfigurationProperties} beans. The first matching rule applies:
 *
 * <ul>
 *   <li>It checks the types of the setters if the bean is abstract, or is constructed from other
 *       beans; if it has the annotation only on its {@code @Bean} method, and is {@code
 *       AutoCloseable} or is not {@code @Validated}; or if it comes from a {@code @Bean} method,
 *       and has no constructor without arguments.
 *   <li>It checks the declared types and constraints if the bean needs cleanup.
 *   <li>It binds and validates a temporary instance of any other class or record.
 * </ul>
 *
 * <p>Checking the types of setters means that the value must convert to each setter's simple type,
 * also in nested properties. The starter does not check collections, overloaded setters, the code
 * of a setter, or setters that are missing from the return type of the {@code @Bean} method.
 *
 * <p>A class needs cleanup if it is {@code AutoCloseable}, a {@code DisposableBean} or a Spring
 * lifecycle bean, if it has a {@code @PreDestroy} method or its {@code @Bean} has a destroy method,
 * or if a nested property needs cleanup. The starter never instantiates such a class. A temporary
 * instance would leak resources, and destroying it could release resources that the real bean uses.
 * The starter checks the type and the Bean Validation constraints of each property, and unknown
 * keys if {@code ignoreUnknownFields} is false. It does not check missing values, constraints
 * across properties, validator beans, or the code of constructors and setters.
 *
 * <p>The starter creates a temporary instance:
 *
 * <ul>
 *   <li>when a stored property changes that is under the class's prefix, or that one of its
 *       placeholders refers to;
 *   <li>at startup, if the store has such a property;
 *   <li>at startup, if a deleted key could break the class. This applies to a class that is
 *       validated, is bound through its constructor, or has a placeholder without a value.
 * </ul>
 *
 * <p>Other classes get no instance at startup. The starter can therefore miss an invalid value in
 * {@code application.yml} that a deleted key used to override.
 *
 * <p>A check can fail although the real bean works, for example if its {@code @Bean} method sets a
 * required property. If no known version of the stored values passes all checks at startup, the
 * starter logs a warning. It then ignores the errors that also occur without the store.
 *
 * <p>At startup, a member with such a property source first catches up with the cluster. After 30 s
 * without progress, it acts as if there were no quorum; after a longer transfer, it allows as long
 * again, up to 5 minutes. Without a quorum, it waits for {@code replistore.request-timeout}, but at
 * most 5 s if it has valid local data. To detect conditions and other early reads, the starter adds
 * an empty property source until the store opens. That needs {@code replistore.config.prefix} in
 * the configuration files, the environment or the arguments.
 *
 * <p>After a failed start, a stored property can fall back to its value of the last successful
 * start:
 *
 * <ul>
 *   <li>The candidates are the properties that have changed since then, and that the failed bean
 *       receives or its error names.
 *   <li>Each start tries one of them: first those that the error names, and otherwise the latest
 *       change first. Several fall back together only if none helps alone.
 *   <li>An outage causes no fallback, unless the instance already needs one, and then fails three
 *       times in a row with an outage. An outage is an {@code IOException}, an {@code
 *       SQLException}, Spring's {@code DataAccessResourceFailureException}, or any library's {@code
 *       TimeoutException} among the causes. A malformed URL, a missing file or any other exception
 *       is no outage, even if the bean reports one that way.
 *   <li>A boolean falls back only if the error names it, or if an {@code IllegalArgumentException}
 *       is among the causes, so that a partner's outage does not undo a kill switch.
 * </ul>
 */
@NullMarked
package io.replistore.spring;

import org.jspecify.annotations.NullMarked;
