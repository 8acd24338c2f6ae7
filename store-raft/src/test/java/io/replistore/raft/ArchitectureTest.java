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
import io.replistore.core.members.MemberChange;
import io.replistore.raft.internal.membership.change.MembershipLeader;
import io.replistore.raft.internal.membership.control.MembershipController;
import io.replistore.raft.internal.wire.PeerCall;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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

  /** The packages of a member, and what each of them may import. */
  private static final Map<String, Set<String>> MAY_IMPORT =
      Map.ofEntries(
          entry("wire", Set.of()),
          entry("transport", Set.of()),
          entry("context", Set.of("wire")),
          entry("lifecycle", Set.of()),
          entry("peers", Set.of("context", "wire")),
          entry("upgrade", Set.of("context", "peers", "wire")),
          entry("clones", Set.of("context", "peers", "wire")),
          entry("bootstrap", Set.of("context", "lifecycle", "peers", "wire")),
          entry("propose", Set.of("context", "wire")),
          entry("corruption", Set.of("context", "wire")),
          entry("repair", Set.of("context", "bootstrap", "disk", "lifecycle", "peers", "wire")),
          entry("read", Set.of("context", "wire")),
          entry("leader", Set.of("context", "propose", "read", "wire")),
          entry("membership", Set.of("context", "peers", "propose", "wire")),
          entry("jraft", Set.of("context", "bootstrap", "corruption", "read", "upgrade", "wire")),
          entry("disk", Set.of("bootstrap", "corruption", "jraft", "upgrade", "wire")),
          entry("memory", Set.of("bootstrap", "jraft", "wire")),
          entry("snapshot", Set.of("context", "disk", "jraft")),
          entry("space", Set.of("context", "disk", "jraft", "snapshot")),
          entry("apply", Set.of("context", "jraft", "snapshot", "wire")),
          entry("rpc", Set.of("context", "bootstrap", "jraft", "peers", "transport", "wire")),
          entry(
              "recovery",
              Set.of(
                  "member",
                  "snapshot",
                  "context",
                  "disk",
                  "bootstrap",
                  "jraft",
                  "peers",
                  "rpc",
                  "transport",
                  "wire")));

  @Test
  void packages_importOnlyAllowedPackages() {
    LayeredArchitecture packages =
        Architectures.layeredArchitecture().consideringOnlyDependenciesInLayers();
    packages = packages.layer("member").definedBy(INTERNAL);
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
            .map(name -> name.substring(INTERNAL.length() + 1).split("\\.")[0])
            .collect(Collectors.toSet());

    assertThat(found).isEqualTo(MAY_IMPORT.keySet());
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
        .that(resideInAnyPackage(INTERNAL + ".wire.."))
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            INTERNAL + ".wire..",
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
        .resideOutsideOfPackages(INTERNAL + ".rpc", INTERNAL + ".wire")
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
        "jraft",
        "jraft.timer",
        "disk",
        "memory",
        "apply",
        "snapshot",
        "bootstrap",
        "rpc");
    knownTo("protobuf..", "jraft", "snapshot", "bootstrap", "rpc");
    knownTo("netty..", "transport.tcp");
    knownTo("caucho..", "wire");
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
