package io.replistore.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** Layering rules, and the dependencies that the replicated state must not have. */
class ArchitectureTest {
  private static final String CORE = "io.replistore.core";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(at -> !at.contains("test-classes"))
          .importPackages(CORE, "io.replistore.api");

  /** The mvcc classes that determine the next state; the others only read or clean up. */
  private static final Set<String> STATE_DECIDING =
      Set.of(
          "MvccWriter",
          "OutcomeTable",
          "OutcomeWindow",
          "Rehearsal",
          "PendingChanges",
          "OverlayCursor",
          "BestEntries",
          "RangeSet",
          "CompareEvaluator",
          "RangeReader",
          "ResponseSize",
          "SizeTracker",
          "KeyReader",
          "LatestCursor",
          "HistoryCursor");

  @Test
  void layers_dependOnlyOnLowerLayers() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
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
        .layer("engine")
        .definedBy("io.replistore.core.engine..")
        .layer("standalone")
        .definedBy("io.replistore.core.standalone..")
        .layer("core")
        .definedBy(CORE)
        .whereLayer("util")
        .mayNotAccessAnyLayer()
        .whereLayer("memory")
        .mayNotAccessAnyLayer()
        .whereLayer("core")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("standalone")
        .mayOnlyBeAccessedByLayers("core")
        .whereLayer("engine")
        .mayOnlyBeAccessedByLayers("standalone", "core")
        .whereLayer("tls")
        .mayNotBeAccessedByAnyLayer()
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
        .mayOnlyBeAccessedByLayers("engine")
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
        .mayOnlyBeAccessedByLayers("duty", "watch", "recipes", "engine", "standalone")
        .whereLayer("time")
        .mayOnlyBeAccessedByLayers(
            "threads",
            "duty",
            "watch",
            "lease",
            "recipes",
            "health",
            "engine",
            "standalone",
            "core")
        .check(CLASSES);
  }

  @Test
  void layers_everyPackageIsInOne() {
    List<String> packages =
        CLASSES.stream().map(JavaClass::getPackageName).filter(p -> p.startsWith(CORE)).toList();

    assertThat(packages)
        .isNotEmpty()
        .allMatch(
            name ->
                name.equals(CORE)
                    || name.matches(
                        "io\\.replistore\\.core\\.(util|memory|time|threads|storage|members|codec|mvcc|command|watch|lease"
                            + "|duty|recipes|apply|backup|health|tls|engine|standalone)(\\..*)?"));
  }

  @Test
  void packages_haveNoCycles() {
    slices().matching(CORE + ".(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /** Recipes access the data as any application does. */
  @Test
  void recipes_dependOnlyOnPublicInterfacesAndTime() {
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
                        "io.replistore.core.util..")))
        .check(CLASSES);
  }

  /** This lets every layer use them. */
  @Test
  void tools_doNotDependOnTheStore() {
    noClasses()
        .that(resideInAnyPackage("io.replistore.core.util.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.replistore..")
                .and(resideOutsideOfPackages("io.replistore.core.util..")))
        .check(CLASSES);
  }

  @Test
  void api_dependsOnlyOnTheJdk() {
    classes()
        .that(resideInAnyPackage("io.replistore.api.."))
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "io.replistore.api..", "java..", "javax.net.ssl..", "org.jspecify.annotations..")
        .check(CLASSES);
  }

  @Test
  void rocksDb_isUsedByOnePackage() {
    noClasses()
        .that(resideOutsideOfPackages("io.replistore.core.storage.rocksdb.."))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.rocksdb..")
        .check(CLASSES);
  }

  @Test
  void heapSize_isReadOnlyByTheMemoryBudget() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(CORE + ".memory.MemoryBudget")
        .should()
        .callMethod(Runtime.class, "maxMemory")
        .check(CLASSES);
  }

  @Test
  void storages_doNotDependOnEachOther() {
    noClasses()
        .that(resideInAnyPackage("io.replistore.core.storage.memory.."))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.replistore.core.storage.rocksdb..", "org.rocksdb..")
        .check(CLASSES);
    noClasses()
        .that(resideInAnyPackage("io.replistore.core.storage.rocksdb.."))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.replistore.core.storage.memory..")
        .check(CLASSES);
  }

  @Test
  void core_doesNotDependOnConsensus() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.replistore.raft..", "com.alipay..", "io.netty..", "com.caucho..")
        .check(CLASSES);
  }

  @Test
  void statePath_readsNoTimeRandomnessOrPlatformDefault() {
    noClasses()
        .that(decideTheState())
        .should()
        .accessTargetWhere(describe("a platform default", ArchitectureTest::isDefault))
        .check(CLASSES);
  }

  @Test
  void statePath_usesNoClockRandomThreadOrUnorderedMap() {
    noClasses()
        .that(decideTheState())
        .should()
        .dependOnClassesThat(describe("differ from member to member", this::isNondeterministic))
        .check(CLASSES);
  }

  private static DescribedPredicate<JavaClass> decideTheState() {
    return resideInAnyPackage(
            "io.replistore.core.apply..",
            "io.replistore.core.command..",
            "io.replistore.core.codec..")
        .or(
            describe(
                "decide the state in mvcc",
                type ->
                    type.getPackageName().startsWith("io.replistore.core.mvcc")
                        && STATE_DECIDING.contains(outermost(type).getSimpleName())));
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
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
                    + "|java\\.time\\.(Instant|Clock|ZoneId|.*Date.*|.*Time)"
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
    PublicSignatures.check(CLASSES, PublicSignatures::isOwn);
  }
}
