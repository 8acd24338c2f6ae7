package io.replistore.raft;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.Architectures;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.replistore.core.PublicSignatures;
import io.replistore.core.engine.state.ServingState;
import io.replistore.core.members.MemberChange;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.control.membership.change.MembershipLeader;
import io.replistore.raft.internal.control.membership.plan.MembershipController;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages and on third-party libraries. */
class ArchitectureTest {
  private static final String INTERNAL = "io.replistore.raft.internal";
  private static final String SHADED = "io.replistore.raft.shaded.";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(at -> !at.contains("test-classes"))
          .withImportOption(at -> !at.contains("/shaded/"))
          .importPackages("io.replistore.raft");

  /** The layers of a member, lowest first. The assembly is above them. */
  private static final List<String> LAYERS = List.of("common", "io", "data", "control");

  /**
   * What each package may import besides {@code common}. The class at the top of a layer wires its
   * packages.
   */
  private static final Map<String, Set<String>> MAY_IMPORT =
      Map.ofEntries(
          entry("io.transport", Set.of()),
          entry("io.jraft", Set.of()),
          entry("io.disk", Set.of("io.jraft")),
          entry("io.memory", Set.of("io.jraft")),
          entry("io.rpc", Set.of("io.jraft", "io.transport")),
          entry("data.propose", Set.of()),
          entry("data.read", Set.of()),
          entry("data.leader", Set.of("data.propose", "data.read")),
          entry("data.snapshot", Set.of("io.disk", "io.jraft")),
          entry("data.apply", Set.of("data.snapshot", "io.jraft")),
          entry("data.space", Set.of("data.snapshot", "io.disk", "io.jraft")),
          entry("control.loop", Set.of("data.leader", "data.space", "io.jraft")),
          entry("control.clones", Set.of()),
          entry("control.corruption", Set.of("io.jraft")),
          entry("control.health", Set.of("io.jraft")),
          entry("control.upgrade", Set.of("io.jraft")),
          entry(
              "control.membership",
              Set.of("control.loop", "data.leader", "data.propose", "io.jraft")),
          entry(
              "control.recovery",
              Set.of("data.snapshot", "io.disk", "io.jraft", "io.rpc", "io.transport")),
          entry(
              "control.bootstrap",
              Set.of("control.loop", "control.recovery", "io.disk", "io.jraft")),
          entry(
              "control.repair",
              Set.of(
                  "control.corruption", "control.health", "control.loop", "io.disk", "io.jraft")),
          entry("control.view", Set.of("control.health", "control.membership", "data.snapshot")));

  @Test
  void layers_importOnlyDownwards() {
    for (int i = 0; i < LAYERS.size(); i++) {
      Stream<String> above = LAYERS.stream().skip(i + 1L).map(name -> INTERNAL + "." + name + "..");
      noClasses()
          .that()
          .resideInAPackage(INTERNAL + "." + LAYERS.get(i) + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(Stream.concat(Stream.of(INTERNAL), above).toArray(String[]::new))
          .check(CLASSES);
    }
  }

  @Test
  void packages_importOnlyAllowedPackages() {
    LayeredArchitecture packages =
        Architectures.layeredArchitecture().consideringOnlyDependenciesInLayers();
    for (String name : MAY_IMPORT.keySet()) {
      packages = packages.layer(name).definedBy(INTERNAL + "." + name + "..");
    }
    for (Map.Entry<String, Set<String>> one : MAY_IMPORT.entrySet()) {
      packages =
          one.getValue().isEmpty()
              ? packages.whereLayer(one.getKey()).mayNotAccessAnyLayer()
              : packages
                  .whereLayer(one.getKey())
                  .mayOnlyAccessLayers(one.getValue().toArray(String[]::new));
    }
    packages.check(CLASSES);
  }

  @Test
  void packages_areAllListed() {
    Set<String> found =
        CLASSES.stream()
            .map(JavaClass::getPackageName)
            .filter(name -> name.startsWith(INTERNAL + "."))
            .map(name -> name.substring(INTERNAL.length() + 1).replaceAll("^(\\w+\\.\\w+).*", "$1"))
            .filter(name -> !LAYERS.contains(name) && !name.startsWith("common."))
            .collect(Collectors.toSet());

    assertThat(found).isEqualTo(MAY_IMPORT.keySet());
  }

  @Test
  void transport_knowsNothingOfMembers() {
    noClasses()
        .that()
        .resideInAPackage(INTERNAL + ".io.transport..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(INTERNAL + ".common..")
        .check(CLASSES);
  }

  /** The life cycle says where a member is; the engine's gate only follows it. */
  @Test
  void servingState_isNotConsulted() {
    noClasses().should().dependOnClassesThat().belongToAnyOf(ServingState.class).check(CLASSES);
  }

  @Test
  void packages_haveNoCycles() {
    slices().matching(INTERNAL + ".(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /** Internal packages depend only on the option types of the public package. */
  @Test
  void internals_dependOnlyOnTheOptionsOfThePublicPackage() {
    noClasses()
        .that(resideInAnyPackage(INTERNAL + ".."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.replistore.raft", "io.replistore.raft.testing..")
                .and(
                    JavaClass.Predicates.belongToAnyOf(
                            RaftStoreConfig.class, TlsConfig.class, Discovery.class)
                        .negate()))
        .check(CLASSES);
  }

  @Test
  void wire_dependsOnlyOnApiEngineAndHessian() {
    classes()
        .that(resideInAnyPackage(INTERNAL + ".common.wire.."))
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            INTERNAL + ".common.wire..",
            "io.replistore.api..",
            "io.replistore.core..",
            SHADED + "caucho..",
            "java..",
            "org.jspecify.annotations..")
        .check(CLASSES);
  }

  @Test
  void peers_areProbedByOneClass() {
    noClasses()
        .that()
        .doNotHaveSimpleName("Prober")
        .and()
        .resideOutsideOfPackages(INTERNAL + ".io.rpc", INTERNAL + ".common.wire")
        .and()
        .doNotHaveSimpleName("PeerRoutes")
        .should()
        .accessField(PeerCall.class, "REPORT")
        .check(CLASSES);
  }

  /** The other callers only forward application requests. */
  @Test
  void membershipChanges_areStartedByOneClass() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(MembershipController.class, MembershipLeader.class)
        .should()
        .callMethod(MembershipLeader.class, "change", MemberChange.class)
        .orShould()
        .callMethod(MembershipLeader.class, "admit", MemberChange.AddLearner.class)
        .check(CLASSES);
  }

  @Test
  void memoryLimits_comeFromTheMemoryBudget() {
    noClasses().should().callMethod(Runtime.class, "maxMemory").check(CLASSES);
  }

  @Test
  void libraries_areConfinedToFewPackages() {
    knownTo(
        "alipay..",
        "io.jraft",
        "io.jraft.timer",
        "io.disk",
        "io.memory",
        "io.rpc",
        "data.apply",
        "data.snapshot",
        "common.identity");
    knownTo("protobuf..", "io.jraft", "io.rpc", "data.snapshot", "common.identity");
    knownTo("netty..", "io.transport.tcp");
    knownTo("caucho..", "common.wire");
  }

  private static void knownTo(String library, String... packages) {
    String[] allowed =
        List.of(packages).stream().map(name -> INTERNAL + "." + name).toArray(String[]::new);
    noClasses()
        .that()
        .resideOutsideOfPackages(allowed)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(SHADED + library)
        .check(CLASSES);
  }

  /** jraft's private state is exposed through patches, which the compiler checks. */
  @Test
  void privateMembers_areNotAccessedByReflection() {
    noClasses()
        .should()
        .accessTargetWhere(target(nameMatching("setAccessible|trySetAccessible|privateLookupIn")))
        .check(CLASSES);
  }

  @Test
  void publicSignatures_exposeNoThirdPartyOrInternalTypes() {
    JavaClasses exported =
        CLASSES.that(resideInAnyPackage("io.replistore.raft", "io.replistore.raft.testing"));

    assertThat(exported).isNotEmpty();
    PublicSignatures.check(
        exported,
        type -> PublicSignatures.isOwn(type) && !type.getPackageName().startsWith(INTERNAL));
  }
}
