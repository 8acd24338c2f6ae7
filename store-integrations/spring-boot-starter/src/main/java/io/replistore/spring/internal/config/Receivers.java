package io.replistore.spring.internal.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Which beans receive the changed properties during a start: by their annotations, through a
 * properties class, or by reading the {@code Environment}. Thread-safe.
 */
final class Receivers {
  /** Below such a frame, a stack belongs to another bean or to the application's start. */
  private static final Pattern CONTAINER =
      Pattern.compile(
          "org\\.springframework\\.(beans\\.factory|context\\.(support|event))\\..*|org\\.springframework\\.boot\\.SpringApplication");

  /** Such a class may be a bean's, and still works for all others. */
  private static final Pattern SHARED_CODE = Pattern.compile("(java|org\\.springframework)\\..*");

  /** A start lasts as long as its runners, which may read a property for each request. */
  private static final int LOOKUPS_MAX = 10_000;

  private final List<ConfiguredBean> beans;
  private final AtomicLong lookupCount = new AtomicLong();

  /** The code that has looked each changed property up. */
  private final Map<ConfigurationPropertyName, Set<StackTraceElement>> lookups = new HashMap<>();

  Receivers(List<ConfiguredBean> beans, List<String> changed) {
    this.beans = beans;
    changed.forEach(name -> lookups.put(StoredInputs.relaxed(name), ConcurrentHashMap.newKeySet()));
  }

  void onLookup(String property) {
    Set<StackTraceElement> readers = lookups.get(StoredInputs.relaxed(property));
    if (readers != null && lookupCount.incrementAndGet() <= LOOKUPS_MAX) {
      readers.addAll(ownFrames(new Throwable()));
    }
  }

  /** Tests whether a bean that has failed with {@code causes} receives a changed property. */
  Predicate<String> ofFailedBeans(List<Throwable> causes, StoredInputs inputs) {
    Optional<String> created =
        causes.stream()
            .flatMap(cause ->
                Stream.ofNullable(
                    cause instanceof BeanCreationException creation
                        ? creation.getBeanName()
                        : null))
            .reduce((outer, inner) -> inner);
    // No exception has the bean's name if its life cycle, a runner or a listener fails.
    Stream<ConfiguredBean> failed =
        created.isPresent()
            ? beans.stream().filter(bean -> bean.name().equals(created.get()))
            : causes.stream()
                .flatMap(cause -> ownFrames(cause).stream())
                .flatMap(frame -> ownerOf(frame).stream());
    return failed.map(bean -> receivedBy(bean, inputs)).reduce(property -> false, Predicate::or);
  }

  private Predicate<String> receivedBy(ConfiguredBean bean, StoredInputs inputs) {
    return beans.stream()
        .filter(one -> one.equals(bean) || bean.takes(one))
        .map(one -> one.uses(inputs))
        .reduce(
            property ->
                readersOf(property).stream().map(this::ownerOf).anyMatch(Optional.of(bean)::equals),
            Predicate::or);
  }

  /** Empty if the code belongs to several beans, which may receive different properties. */
  private Optional<ConfiguredBean> ownerOf(StackTraceElement frame) {
    List<ConfiguredBean> owners = beans.stream().filter(bean -> bean.isCreatedBy(frame)).toList();
    if (owners.isEmpty()) {
      owners =
          beans.stream()
              .filter(bean -> bean.type().getName().equals(frame.getClassName()))
              .toList();
    }
    return owners.size() == 1 && !SHARED_CODE.matcher(frame.getClassName()).matches()
        ? Optional.of(owners.getFirst())
        : Optional.empty();
  }

  private Set<StackTraceElement> readersOf(String property) {
    return lookups.getOrDefault(StoredInputs.relaxed(property), Set.of());
  }

  private static List<StackTraceElement> ownFrames(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .takeWhile(frame -> !CONTAINER.matcher(frame.getClassName()).matches())
        .toList();
  }
}
