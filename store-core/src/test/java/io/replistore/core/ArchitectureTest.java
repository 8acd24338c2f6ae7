package io.replistore.core;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.replistore.core.Architecture.memberOf;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.Log;
import java.io.File;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Layering rules. */
class ArchitectureTest {
  static final String CORE = "io.replistore.core";
  static final String INTERNAL = CORE + ".internal";
  private static final String ENGINE = INTERNAL + ".engine";
  private static final String FRONTEND = INTERNAL + ".frontend";
  private static final String RECIPES = INTERNAL + ".recipes";
  static final String STORE = INTERNAL + ".store";
  static final String COMMON = INTERNAL + ".common";

  /** Belongs to no layer, because all of them log. */
  private static final String LOG = COMMON + ".log";

  static final Architecture ARCHITECTURE = new Architecture(CORE, "io.replistore.api");

  @Test
  void groups_dependOnlyOnLowerGroups() {
    ARCHITECTURE.check(
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitectureIgnoring(
                resideInAnyPackage("io.replistore.api..", INTERNAL))
            .layer("api")
            .definedBy(CORE)
            .layer("testing")
            .definedBy(CORE + ".testing")
            .whereLayer("testing")
            .mayNotBeAccessedByAnyLayer()
            .layer("engine")
            .definedBy(ENGINE + "..")
            .layer("frontend")
            .definedBy(FRONTEND + "..")
            .layer("recipes")
            .definedBy(RECIPES + "..")
            .layer("store")
            .definedBy(STORE + "..")
            .layer("common")
            .definedBy(COMMON + "..", CORE + ".time")
            .whereLayer("engine")
            .mayOnlyAccessLayers("frontend", "recipes", "store", "common")
            .whereLayer("frontend")
            .mayOnlyAccessLayers("recipes", "common")
            .whereLayer("recipes")
            .mayOnlyAccessLayers("common")
            .whereLayer("store")
            .mayOnlyAccessLayers("common")
            .whereLayer("common")
            .mayNotAccessAnyLayer(),
        Violation.dependency(STORE + ".mvcc", ENGINE),
        Violation.dependency(STORE + ".lease", RECIPES + ".session"),
        Violation.dependency(ENGINE, CORE),
        Violation.dependency(CORE, CORE + ".testing"),
        Violation.member(INTERNAL + Architecture.NEW_PACKAGE, ""));
  }

  @Test
  void storeAndCommon_dependOnlyOnLowerLayers() {
    ARCHITECTURE.check(
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitectureIgnoring(
                resideOutsideOfPackages(STORE + ".*..", COMMON + ".*..")
                    .or(resideInAnyPackage(LOG)))
            .layer("apply")
            .definedBy(STORE + ".apply..")
            .layer("backup")
            .definedBy(STORE + ".backup..")
            .layer("lease")
            .definedBy(STORE + ".lease..")
            .layer("watch")
            .definedBy(STORE + ".watch..")
            .layer("mvcc")
            .definedBy(STORE + ".mvcc..")
            .layer("codec")
            .definedBy(STORE + ".codec..")
            .layer("command")
            .definedBy(STORE + ".command..")
            .layer("members")
            .definedBy(STORE + ".members..")
            .layer("storage")
            .definedBy(STORE + ".storage..")
            .layer("settings")
            .definedBy(COMMON + ".settings..")
            .layer("tls")
            .definedBy(COMMON + ".tls..")
            .layer("health")
            .definedBy(COMMON + ".health..")
            .layer("duty")
            .definedBy(COMMON + ".duty..")
            .layer("threads")
            .definedBy(COMMON + ".threads..")
            .layer("time")
            .definedBy(COMMON + ".time..")
            .layer("memory")
            .definedBy(COMMON + ".memory..")
            .layer("value")
            .definedBy(COMMON + ".value..")
            .layer("util")
            .definedBy(COMMON + ".util..")
            .layer("clock")
            .definedBy(CORE + ".time")
            .whereLayer("apply")
            .mayOnlyAccessLayers("mvcc", "codec", "command", "members", "memory", "value")
            .whereLayer("backup")
            .mayOnlyAccessLayers("mvcc", "codec", "members", "storage", "memory")
            .whereLayer("lease")
            .mayOnlyAccessLayers("command", "clock", "util")
            .whereLayer("watch")
            .mayOnlyAccessLayers("threads", "time", "clock", "memory", "util")
            .whereLayer("mvcc")
            .mayOnlyAccessLayers("codec", "members", "storage", "memory", "value", "util")
            .whereLayer("codec")
            .mayOnlyAccessLayers("members")
            .whereLayer("command")
            .mayOnlyAccessLayers("members")
            .whereLayer("members")
            .mayNotAccessAnyLayer()
            .whereLayer("storage")
            .mayOnlyAccessLayers("util")
            .whereLayer("settings")
            .mayOnlyAccessLayers("tls")
            .whereLayer("tls")
            .mayOnlyAccessLayers("health")
            .whereLayer("health")
            .mayOnlyAccessLayers("clock")
            .whereLayer("duty")
            .mayOnlyAccessLayers("threads", "time", "clock", "util")
            .whereLayer("threads")
            .mayOnlyAccessLayers("time", "clock", "util")
            .whereLayer("time")
            .mayOnlyAccessLayers("clock", "util")
            .whereLayer("memory")
            .mayNotAccessAnyLayer()
            .whereLayer("value")
            .mayNotAccessAnyLayer()
            .whereLayer("util")
            .mayNotAccessAnyLayer()
            .whereLayer("clock")
            .mayOnlyAccessLayers("util"),
        Violation.dependency(STORE + ".mvcc", STORE + ".apply"),
        Violation.dependency(COMMON + ".value", COMMON + ".util"),
        Violation.member(STORE + Architecture.NEW_PACKAGE, ""));
  }

  /** The engine and the public classes reach lower packages only where they assemble them. */
  @Test
  void assembly_usesOnlyThePartsThatItNeeds() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(CORE, ENGINE + ".standalone"))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                RECIPES + "..",
                STORE + ".mvcc..",
                STORE + ".watch..",
                STORE + ".codec..",
                STORE + ".members..",
                COMMON + ".duty.."),
        Violation.dependency(CORE, STORE + ".mvcc"));
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(CORE))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                STORE + ".apply..",
                STORE + ".lease..",
                STORE + ".command..",
                COMMON + ".health..",
                COMMON + ".threads.."),
        Violation.dependency(CORE, STORE + ".apply"),
        Violation.dependency(CORE, COMMON + ".threads"));
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(ENGINE + ".standalone.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORE + ".backup.."),
        Violation.dependency(ENGINE + ".standalone", STORE + ".backup"));
    ARCHITECTURE.check(
        noClasses()
            .that(resideOutsideOfPackages(COMMON + ".."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(COMMON + ".settings..", COMMON + ".tls.."),
        Violation.dependency(ENGINE, COMMON + ".settings"));
  }

  /** The health of a member is the engine's concern. */
  @Test
  void frontend_doesNotDependOnHealth() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(FRONTEND + ".."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(COMMON + ".health.."),
        Violation.dependency(FRONTEND, COMMON + ".health"));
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
        Violation.dependency(FRONTEND, ENGINE + ".request"));
  }

  @Test
  void packages_haveNoCycles() {
    ARCHITECTURE.check(
        slices().matching(CORE + ".(**)").should().beFreeOfCycles(),
        Violation.cycle(RECIPES + ".lock", RECIPES + ".queue"));
  }

  /** Recipes access the data as any application does. */
  @Test
  void recipes_dependOnlyOnPublicInterfacesAndTime() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(RECIPES + ".."))
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.replistore.core..")
                    .and(
                        resideOutsideOfPackages(
                            RECIPES + "..",
                            LOG,
                            COMMON + ".memory..",
                            COMMON + ".duty..",
                            COMMON + ".threads..",
                            COMMON + ".time..",
                            CORE + ".time",
                            COMMON + ".util.."))),
        Violation.dependency(RECIPES + ".lock", STORE + ".mvcc"));
  }

  /** The application can block the callbacks of its own view, which also has no reserve. */
  @Test
  void recipes_useARecipeStore_unlessTheyRunApplicationCode() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(RECIPES + ".."))
            .and(
                resideOutsideOfPackages(
                    RECIPES + ".config..",
                    RECIPES + ".coordination",
                    RECIPES + ".keyspace",
                    RECIPES + ".stm",
                    RECIPES + ".topic"))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ReplicatedStore.class),
        Violation.member(RECIPES + ".lock", "io.replistore.api.ReplicatedStore store;"));
  }

  /** This lets every layer use them. */
  @Test
  void tools_doNotDependOnTheStore() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(COMMON + ".util..", LOG))
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.replistore..")
                    .and(resideOutsideOfPackages(COMMON + ".util..", LOG))
                    .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(Log.class)))),
        Violation.dependency(COMMON + ".util", "io.replistore.api"));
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
            .that(resideOutsideOfPackages(STORE + ".storage.rocksdb.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.rocksdb.."),
        Violation.member(STORE + ".storage", "org.rocksdb.RocksDB database;"));
  }

  @Test
  void directories_areCreatedOnlyByPrivateFiles() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .doNotHaveSimpleName("PrivateFiles")
            // Verifies the owner of its directory, which others could have created.
            .and()
            .doNotHaveSimpleName("NativeLibraryCache")
            .should()
            .accessTargetWhere(
                memberOf(Files.class, "createDirectory", "createDirectories")
                    .or(memberOf(File.class, "mkdir", "mkdirs"))),
        Violation.expression(STORE + ".backup", "new java.io.File(\"a\").mkdirs()"));
  }

  @Test
  void heapSize_isReadOnlyByTheMemoryBudget() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .doNotHaveFullyQualifiedName(COMMON + ".memory.MemoryBudget")
            .should()
            .accessTargetWhere(memberOf(Runtime.class, "maxMemory")),
        Violation.expression(COMMON + ".memory", "Runtime.getRuntime().maxMemory()"),
        Violation.member(
            COMMON + ".memory",
            "java.util.function.LongSupplier heap = Runtime.getRuntime()::maxMemory;"));
  }

  @Test
  void storages_doNotDependOnEachOther() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(STORE + ".storage.memory.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORE + ".storage.rocksdb..", "org.rocksdb.."),
        Violation.dependency(STORE + ".storage.memory", STORE + ".storage.rocksdb"));
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(STORE + ".storage.rocksdb.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORE + ".storage.memory.."),
        Violation.dependency(STORE + ".storage.rocksdb", STORE + ".storage.memory"));
  }

  @Test
  void core_doesNotDependOnConsensus() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.replistore.raft..", "com.alipay..", "io.netty..", "com.caucho.."),
        Violation.dependency(ENGINE, "io.replistore.raft"));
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
