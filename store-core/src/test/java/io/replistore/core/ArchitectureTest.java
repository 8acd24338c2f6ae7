package io.replistore.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyHaveDependenciesWhere;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.replistore.core.Architecture.memberOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import io.replistore.api.ReplicatedStore;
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

/** Layering rules, and the dependencies that the replicated state must not have. */
class ArchitectureTest {
  private static final String CORE = "io.replistore.core";
  private static final Architecture ARCHITECTURE = new Architecture(CORE, "io.replistore.api");

  /**
   * Lets one class of the state path use one nondeterministic type. Some of these classes are not
   * public, so they are looked up by name, which fails after a rename.
   */
  private record Exemption(JavaClass user, Class<?> used) {
    Exemption(String user, Class<?> used) {
      this(ARCHITECTURE.get(CORE + "." + user), used);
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
  void layers_dependOnlyOnLowerLayers() {
    ARCHITECTURE.check(
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitectureIgnoring("io.replistore.api..")
            .layer("util")
            .definedBy("io.replistore.core.util..")
            .layer("memory")
            .definedBy("io.replistore.core.memory..")
            .layer("time")
            .definedBy("io.replistore.core.time..")
            .layer("threads")
            .definedBy("io.replistore.core.threads..")
            .layer("duty")
            .definedBy("io.replistore.core.duty..")
            .layer("storage")
            .definedBy("io.replistore.core.storage..")
            .layer("members")
            .definedBy("io.replistore.core.members..")
            .layer("codec")
            .definedBy("io.replistore.core.codec..")
            .layer("mvcc")
            .definedBy("io.replistore.core.mvcc..")
            .layer("command")
            .definedBy("io.replistore.core.command..")
            .layer("watch")
            .definedBy("io.replistore.core.watch..")
            .layer("lease")
            .definedBy("io.replistore.core.lease..")
            .layer("recipes")
            .definedBy("io.replistore.core.recipes..")
            .layer("apply")
            .definedBy("io.replistore.core.apply..")
            .layer("backup")
            .definedBy("io.replistore.core.backup..")
            .layer("health")
            .definedBy("io.replistore.core.health..")
            .layer("tls")
            .definedBy("io.replistore.core.tls..")
            .layer("value")
            .definedBy("io.replistore.core.value..")
            .layer("frontend")
            .definedBy("io.replistore.core.frontend..")
            .layer("engine")
            .definedBy("io.replistore.core.engine..")
            .layer("standalone")
            .definedBy("io.replistore.core.standalone..")
            .layer("settings")
            .definedBy("io.replistore.core.settings..")
            .layer("core")
            .definedBy(CORE)
            .whereLayer("util")
            .mayNotAccessAnyLayer()
            .whereLayer("memory")
            .mayNotAccessAnyLayer()
            .whereLayer("value")
            .mayNotAccessAnyLayer()
            .whereLayer("frontend")
            .mayOnlyBeAccessedByLayers("engine", "standalone", "core")
            .whereLayer("core")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("settings")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("standalone")
            .mayOnlyBeAccessedByLayers("core")
            .whereLayer("engine")
            .mayOnlyBeAccessedByLayers("standalone", "core")
            .whereLayer("tls")
            .mayOnlyBeAccessedByLayers("settings")
            .whereLayer("health")
            .mayOnlyBeAccessedByLayers("tls", "engine", "standalone")
            .whereLayer("backup")
            .mayOnlyBeAccessedByLayers("engine", "core")
            .whereLayer("apply")
            .mayOnlyBeAccessedByLayers("engine", "standalone")
            .whereLayer("lease")
            .mayOnlyBeAccessedByLayers("engine", "standalone")
            .whereLayer("watch")
            .mayOnlyBeAccessedByLayers("engine")
            .whereLayer("recipes")
            .mayOnlyBeAccessedByLayers("frontend", "engine")
            .whereLayer("command")
            .mayOnlyBeAccessedByLayers("apply", "lease", "engine", "standalone")
            .whereLayer("mvcc")
            .mayOnlyBeAccessedByLayers("apply", "backup", "engine")
            .whereLayer("codec")
            .mayOnlyBeAccessedByLayers("mvcc", "apply", "backup", "engine")
            .whereLayer("members")
            .mayOnlyBeAccessedByLayers("codec", "mvcc", "command", "apply", "backup", "engine")
            .whereLayer("storage")
            .mayOnlyBeAccessedByLayers("mvcc", "backup", "engine", "standalone", "core")
            .whereLayer("duty")
            .mayOnlyBeAccessedByLayers("recipes", "engine")
            .whereLayer("threads")
            .mayOnlyBeAccessedByLayers(
                "duty", "watch", "recipes", "frontend", "engine", "standalone")
            .whereLayer("time")
            .mayOnlyBeAccessedByLayers(
                "threads",
                "duty",
                "watch",
                "lease",
                "recipes",
                "health",
                "frontend",
                "engine",
                "standalone",
                "core"),
        Violation.dependency(CORE + ".mvcc", CORE + ".engine"),
        Violation.dependency(CORE + ".value", CORE + ".util"),
        Violation.member(CORE + Architecture.NEW_PACKAGE, ""));
  }

  /** Otherwise the client would reach the engine through these packages. */
  @Test
  void sharedPackages_doNotDependOnTheEngine() {
    ARCHITECTURE.check(
        noClasses()
            .that(Architecture.sharedWithClient())
            .should()
            .dependOnClassesThat(
                resideInAnyPackage(CORE + "..").and(Architecture.sharedWithClient().negate())),
        Violation.dependency(CORE + ".frontend", CORE + ".engine.request"));
  }

  @Test
  void packages_haveNoCycles() {
    ARCHITECTURE.check(
        slices().matching(CORE + ".(**)").should().beFreeOfCycles(),
        Violation.cycle(CORE + ".recipes.lock", CORE + ".recipes.queue"));
  }

  /** Recipes access the data as any application does. */
  @Test
  void recipes_dependOnlyOnPublicInterfacesAndTime() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage("io.replistore.core.recipes.."))
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.replistore.core..")
                    .and(
                        resideOutsideOfPackages(
                            "io.replistore.core.recipes..",
                            "io.replistore.core.memory..",
                            "io.replistore.core.duty..",
                            "io.replistore.core.threads..",
                            "io.replistore.core.time..",
                            "io.replistore.core.util.."))),
        Violation.dependency(CORE + ".recipes.lock", CORE + ".mvcc"));
  }

  /** The application can block the callbacks of its own view, which also has no reserve. */
  @Test
  void recipes_useARecipeStore_unlessTheyRunApplicationCode() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(CORE + ".recipes.."))
            .and(
                resideOutsideOfPackages(
                    CORE + ".recipes.config",
                    CORE + ".recipes.coordination",
                    CORE + ".recipes.keyspace",
                    CORE + ".recipes.scope",
                    CORE + ".recipes.stm",
                    CORE + ".recipes.topic"))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ReplicatedStore.class),
        Violation.member(CORE + ".recipes.lock", "io.replistore.api.ReplicatedStore store;"));
  }

  /** This lets every layer use them. */
  @Test
  void tools_doNotDependOnTheStore() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage("io.replistore.core.util.."))
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.replistore..")
                    .and(resideOutsideOfPackages("io.replistore.core.util.."))),
        Violation.dependency(CORE + ".util", "io.replistore.api"));
  }

  @Test
  void api_dependsOnlyOnTheJdk() {
    ARCHITECTURE.check(
        classes()
            .that(resideInAnyPackage("io.replistore.api.."))
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                "io.replistore.api..", "java..", "javax.net.ssl..", "org.jspecify.annotations.."),
        Violation.member("io.replistore.api", "org.slf4j.Logger log;"));
  }

  @Test
  void rocksDb_isUsedByOnePackage() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideOutsideOfPackages("io.replistore.core.storage.rocksdb.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.rocksdb.."),
        Violation.member(CORE + ".storage", "org.rocksdb.RocksDB database;"));
  }

  @Test
  void heapSize_isReadOnlyByTheMemoryBudget() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .doNotHaveFullyQualifiedName(CORE + ".memory.MemoryBudget")
            .should()
            .accessTargetWhere(memberOf(Runtime.class, "maxMemory")),
        Violation.expression(CORE + ".memory", "Runtime.getRuntime().maxMemory()"),
        Violation.member(
            CORE + ".memory",
            "java.util.function.LongSupplier heap = Runtime.getRuntime()::maxMemory;"));
  }

  @Test
  void storages_doNotDependOnEachOther() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage("io.replistore.core.storage.memory.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.replistore.core.storage.rocksdb..", "org.rocksdb.."),
        Violation.dependency(CORE + ".storage.memory", CORE + ".storage.rocksdb"));
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage("io.replistore.core.storage.rocksdb.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.replistore.core.storage.memory.."),
        Violation.dependency(CORE + ".storage.rocksdb", CORE + ".storage.memory"));
  }

  @Test
  void core_doesNotDependOnConsensus() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.replistore.raft..", "com.alipay..", "io.netty..", "com.caucho.."),
        Violation.dependency(CORE + ".engine", "io.replistore.raft"));
  }

  @Test
  void statePath_readsNoTimeRandomnessOrPlatformDefault() {
    ARCHITECTURE.check(
        noClasses()
            .that(decideTheState())
            .should()
            .accessTargetWhere(describe("a platform default", ArchitectureTest::isDefault)),
        inClass("mvcc.LeaseTable", "System.currentTimeMillis()"),
        inClass("mvcc.DryRun", "System.currentTimeMillis()"),
        inClass("members.MemberTable", "System.currentTimeMillis()"),
        Violation.expression(CORE + ".apply", "Math.random()"),
        Violation.expression(CORE + ".codec", "new String(new byte[0])"),
        Violation.expression(CORE + ".command", "\"I\".toLowerCase()"));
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
        Violation.expression(CORE + ".value", "new java.util.HashMap<>()"),
        Violation.expression(CORE + ".mvcc.dedup", "new Thread()"),
        Violation.dependency(CORE + ".apply", CORE + ".time"));
  }

  @Test
  void statePath_needsEveryExemption() {
    assertThat(EXEMPTIONS)
        .allMatch(
            exemption ->
                exemption.user().getDirectDependenciesFromSelf().stream()
                    .anyMatch(exemption::covers));
  }

  private static DescribedPredicate<JavaClass> decideTheState() {
    return resideInAnyPackage(
        CORE + ".apply..",
        CORE + ".codec..",
        CORE + ".command..",
        CORE + ".members..",
        CORE + ".mvcc..",
        CORE + ".value..");
  }

  /** Replaces the production class {@code name} with a class that evaluates {@code expression}. */
  private static Violation inClass(String name, String expression) {
    return Violation.type(
        ARCHITECTURE.get(CORE + "." + name).getName(), "{ Object value = " + expression + "; }");
  }

  private boolean isAllowed(Dependency dependency) {
    return !isNondeterministic(dependency.getTargetClass())
        || EXEMPTIONS.stream().anyMatch(exemption -> exemption.covers(dependency));
  }

  private boolean isNondeterministic(JavaClass type) {
    return type.getPackageName().startsWith("io.replistore.core.time")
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

  @Test
  void publicSignatures_exposeNoThirdPartyTypes() {
    ARCHITECTURE.check(
        PublicSignatures.rule(DescribedPredicate.alwaysTrue(), PublicSignatures::isOwn),
        Violation.member(CORE, "public void set(java.util.List<org.slf4j.Logger> logs) {}"),
        Violation.member(CORE, "public org.slf4j.Logger log;"),
        Violation.member(CORE, "protected void run() throws org.rocksdb.RocksDBException {}"),
        Violation.type(CORE + ".Planted", "extends org.rocksdb.Options {}"),
        Violation.type(
            CORE + ".Planted", "implements org.junit.jupiter.api.extension.Extension {}"));
  }
}
