package io.replistore.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyHaveDependenciesWhere;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.replistore.core.ArchitectureTest.ARCHITECTURE;
import static io.replistore.core.ArchitectureTest.COMMON;
import static io.replistore.core.ArchitectureTest.CORE;
import static io.replistore.core.ArchitectureTest.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The dependencies that the replicated state must not have. */
class StatePathTest {
  /**
   * Lets one class of the state path use one nondeterministic type. Some of these classes are not
   * public, so they are looked up by name, which fails after a rename.
   */
  private record Exemption(JavaClass user, Class<?> used) {
    Exemption(String user, Class<?> used) {
      this(ARCHITECTURE.get(STORE + "." + user), used);
    }

    boolean covers(Dependency dependency) {
      return dependency.getOriginClass().getName().equals(user.getName())
          && dependency.getTargetClass().isEquivalentTo(used);
    }
  }

  private static final List<Exemption> EXEMPTIONS =
      List.of(
          // A member draws its number before the change is proposed.
          new Exemption("members.Incarnation", Random.class),
          // Removes, in the background, only versions that can no longer be read.
          new Exemption("mvcc.Compactor", Executor.class),
          // Tracks the copies that are open on this member.
          new Exemption("mvcc.PublishedView", ConcurrentHashMap.class),
          // The set is never iterated.
          new Exemption("mvcc.WriterBatch", HashSet.class),
          // Decides what is cached, which changes no result.
          new Exemption("mvcc.cache.RangeCache", ConcurrentHashMap.class),
          // Only for Thread.onSpinWait.
          new Exemption("mvcc.cache.ReadCache", Thread.class),
          // Estimates usage for a read.
          new Exemption("mvcc.usage.TrieSampler", Random.class),
          new Exemption("mvcc.usage.TrieSampler", HashMap.class));

  @Test
  void statePath_readsNoTimeRandomnessOrPlatformDefault() {
    ARCHITECTURE.check(
        noClasses()
            .that(decideTheState())
            .should()
            .accessTargetWhere(describe("a platform default", StatePathTest::isDefault)),
        inClass("mvcc.LeaseTable", "System.currentTimeMillis()"),
        inClass("mvcc.DryRun", "System.currentTimeMillis()"),
        inClass("members.MemberTable", "System.currentTimeMillis()"),
        Violation.expression(STORE + ".apply", "Math.random()"),
        Violation.expression(STORE + ".codec", "new String(new byte[0])"),
        Violation.expression(STORE + ".command", "\"I\".toLowerCase()"));
  }

  @Test
  void statePath_usesNoClockRandomThreadOrUnorderedMap() {
    ARCHITECTURE.check(
        classes()
            .that(decideTheState())
            .should(
                onlyHaveDependenciesWhere(
                    describe("the target is deterministic or exempt", this::isAllowed))),
        inClass("mvcc.LeaseTable", "new java.util.Random()"),
        inClass("mvcc.DryRun", "new java.util.Random()"),
        inClass("members.MemberTable", "new java.util.Random()"),
        inClass("mvcc.WriterBatch", "java.time.Instant.now()"),
        Violation.expression(COMMON + ".value", "new java.util.HashMap<>()"),
        Violation.expression(STORE + ".mvcc.dedup", "new Thread()"),
        Violation.dependency(STORE + ".apply", CORE + ".time"),
        Violation.dependency(STORE + ".apply", COMMON + ".time"));
  }

  @Test
  void statePath_needsEveryExemption() {
    assertThat(EXEMPTIONS)
        .allMatch(exemption ->
            exemption.user().getDirectDependenciesFromSelf().stream().anyMatch(exemption::covers));
  }

  private static DescribedPredicate<JavaClass> decideTheState() {
    return resideInAnyPackage(
        STORE + ".apply..",
        STORE + ".codec..",
        STORE + ".command..",
        STORE + ".members..",
        STORE + ".mvcc..",
        COMMON + ".value..");
  }

  /** Replaces the production class {@code name} with a class that evaluates {@code expression}. */
  private static Violation inClass(String name, String expression) {
    return Violation.type(
        ARCHITECTURE.get(STORE + "." + name).getName(), "{ Object value = " + expression + "; }");
  }

  private boolean isAllowed(Dependency dependency) {
    return !isNondeterministic(dependency.getTargetClass())
        || EXEMPTIONS.stream().anyMatch(exemption -> exemption.covers(dependency));
  }

  private boolean isNondeterministic(JavaClass type) {
    return List.of(CORE + ".time", COMMON + ".time").contains(type.getPackageName())
        || type.isAssignableTo(Thread.class)
        || type.isAssignableTo(Executor.class)
        || type.isAssignableTo(Random.class)
        || type.getName()
            .matches(
                "java\\.util\\.(UUID|SplittableRandom|HashMap|HashSet|IdentityHashMap|WeakHashMap"
                    + "|concurrent\\.ConcurrentHashMap|concurrent\\.ThreadLocalRandom|Date)"
                    + "|java\\.util\\.random\\..*"
                    + "|java\\.time\\.(Instant.*|Clock|ZoneId|.*Date.*|.*Time)"
                    + "|java\\.security\\.SecureRandom");
  }

  private static boolean isDefault(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    String name = access.getTarget().getName();
    if (owner.isEquivalentTo(System.class)) {
      return Set.of("currentTimeMillis", "nanoTime", "getProperty", "getenv", "identityHashCode")
          .contains(name);
    }
    if (owner.isEquivalentTo(String.class)) {
      return isStringDefault(access, name);
    }
    return owner.isEquivalentTo(Math.class) && name.equals("random")
        || owner.isEquivalentTo(Charset.class) && name.equals("defaultCharset")
        || owner.isEquivalentTo(Locale.class) && name.equals("getDefault");
  }

  /** Text conversions that depend on the default charset or locale. */
  private static boolean isStringDefault(JavaAccess<?> access, String name) {
    String target = access.getTarget().getFullName();
    return switch (name) {
      case "getBytes", "<init>" ->
          (target.contains("([B") || target.endsWith("getBytes()")) && !target.contains("Charset");
      case "toLowerCase", "toUpperCase", "format", "formatted" -> !target.contains("Locale");
      default -> false;
    };
  }
}
