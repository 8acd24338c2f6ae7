package io.replistore.raft;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.replistore.core.Architecture.memberOf;
import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.Architectures;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.replistore.core.Architecture;
import io.replistore.core.PublicSignatures;
import io.replistore.core.Violation;
import io.replistore.core.internal.engine.state.ServingState;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.control.membership.change.MembershipLeader;
import io.replistore.raft.internal.control.membership.plan.MembershipController;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.node.Handover;
import java.io.File;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages and on third-party libraries. */
class ArchitectureTest {
  private static final String INTERNAL = "io.replistore.raft.internal";
  private static final String SHADED = "io.replistore.raft.shaded.";
  private static final Architecture ARCHITECTURE = new Architecture("io.replistore.raft");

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
      ARCHITECTURE.check(
          noClasses()
              .that()
              .resideInAPackage(INTERNAL + "." + LAYERS.get(i) + "..")
              .should()
              .dependOnClassesThat()
              .resideInAnyPackage(Stream.concat(Stream.of(INTERNAL), above).toArray(String[]::new)),
          Violation.dependency(
              INTERNAL + "." + LAYERS.get(i),
              i + 1 < LAYERS.size() ? INTERNAL + "." + LAYERS.get(i + 1) : INTERNAL));
    }
  }

  @Test
  void jraftAdapter_importsOnlyDownwards() {
    List<String> parts =
        Stream.of("", ".election", ".commit", ".read", ".node")
            .map(name -> INTERNAL + ".io.jraft" + name)
            .toList();
    for (int i = 1; i < parts.size(); i++) {
      ARCHITECTURE.check(
          noClasses()
              .that()
              .resideInAnyPackage(parts.subList(0, i).toArray(String[]::new))
              .should()
              .dependOnClassesThat()
              .resideInAPackage(parts.get(i)),
          Violation.dependency(parts.get(i - 1), parts.get(i)));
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
    ARCHITECTURE.check(
        packages,
        Violation.dependency(INTERNAL + ".data.read", INTERNAL + ".io.jraft"),
        Violation.dependency(INTERNAL + ".io.disk", INTERNAL + ".io.rpc"));
  }

  @Test
  void packages_areAllListed() {
    ARCHITECTURE.check(
        classes()
            .that()
            .resideInAPackage(INTERNAL + ".*..")
            .should(be(describe("in a listed package", ArchitectureTest::isListed))),
        Violation.member(INTERNAL + Architecture.NEW_PACKAGE, ""),
        Violation.member(INTERNAL + ".control" + Architecture.NEW_PACKAGE, ""));
  }

  private static boolean isListed(JavaClass type) {
    String name =
        type.getPackageName().substring(INTERNAL.length() + 1).replaceAll("^(\\w+\\.\\w+).*", "$1");
    return LAYERS.contains(name) || name.startsWith("common.") || MAY_IMPORT.containsKey(name);
  }

  @Test
  void transport_knowsNothingOfMembers() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .resideInAPackage(INTERNAL + ".io.transport..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(INTERNAL + ".common.."),
        Violation.dependency(INTERNAL + ".io.transport", INTERNAL + ".common.peers"));
  }

  /** The life cycle says where a member is; the engine's gate only follows it. */
  @Test
  void servingState_isNotConsulted() {
    ARCHITECTURE.check(
        noClasses().should().dependOnClassesThat().belongToAnyOf(ServingState.class),
        Violation.member(INTERNAL, ServingState.class.getName() + " state;"));
  }

  @Test
  void packages_haveNoCycles() {
    ARCHITECTURE.check(
        slices().matching(INTERNAL + ".(**)").should().beFreeOfCycles(),
        Violation.cycle(INTERNAL + ".common.peers", INTERNAL + ".common.wire"));
  }

  /** Internal packages depend only on the option types of the public package. */
  @Test
  void internals_dependOnlyOnTheOptionsOfThePublicPackage() {
    ARCHITECTURE.check(
        noClasses()
            .that(resideInAnyPackage(INTERNAL + ".."))
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.replistore.raft", "io.replistore.raft.testing..")
                    .and(
                        JavaClass.Predicates.belongToAnyOf(
                                RaftStoreConfig.class, TlsConfig.class, Discovery.class)
                            .negate())),
        Violation.member(INTERNAL, "io.replistore.raft.RaftStore store;"));
  }

  @Test
  void wire_dependsOnlyOnApiEngineAndHessian() {
    ARCHITECTURE.check(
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
                "org.jspecify.annotations.."),
        Violation.dependency(INTERNAL + ".common.wire", INTERNAL + ".common.peers"));
  }

  @Test
  void directories_areCreatedOnlyByPrivateFiles() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .accessTargetWhere(
                memberOf(Files.class, "createDirectory", "createDirectories")
                    .or(memberOf(File.class, "mkdir", "mkdirs"))),
        Violation.expression(INTERNAL + ".io.disk", "new java.io.File(\"a\").mkdirs()"));
  }

  @Test
  void peers_areProbedByOneClass() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .doNotHaveSimpleName("Prober")
            .and()
            .resideOutsideOfPackages(INTERNAL + ".io.rpc", INTERNAL + ".common.wire")
            .and()
            .doNotHaveSimpleName("PeerRoutes")
            .should()
            .accessField(PeerCall.class, "REPORT"),
        Violation.expression(INTERNAL + ".control.health", PeerCall.class.getName() + ".REPORT"));
  }

  /** The other callers only forward application requests. */
  @Test
  void membershipChanges_areStartedByOneClass() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .doNotBelongToAnyOf(MembershipController.class, MembershipLeader.class)
            .should()
            .accessTargetWhere(
                memberOf(MembershipLeader.class, "change", "admit")
                    .and(
                        describe(
                            "takes a change",
                            access ->
                                access
                                    .getTarget()
                                    .getFullName()
                                    .contains("(" + MemberChange.class.getName())))),
        Violation.member(
            INTERNAL + ".control.repair",
            "void run(%s leader) { leader.admit(null); }"
                .formatted(MembershipLeader.class.getName())),
        Violation.member(
            INTERNAL + ".control.repair",
            "java.util.function.BiConsumer<%1$s, %2$s> start = %1$s::change;"
                .formatted(MembershipLeader.class.getName(), MemberChange.class.getName())));
  }

  /** A transfer that is not prepared stalls while the voters keep their promises to the leader. */
  @Test
  void leadership_isTransferredOnlyByHandover() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .doNotBelongToAnyOf(Handover.class, GuardedNode.class)
            .should()
            .accessTargetWhere(target(nameMatching("transferLeadershipTo"))),
        Violation.member(
            INTERNAL + ".control.health",
            "void run(%s node) { node.transferLeadershipTo(null); }"
                .formatted(GuardedNode.class.getName())));
  }

  @Test
  void memoryLimits_comeFromTheMemoryBudget() {
    ARCHITECTURE.check(
        noClasses().should().accessTargetWhere(memberOf(Runtime.class, "maxMemory")),
        Violation.expression(INTERNAL, "Runtime.getRuntime().maxMemory()"),
        Violation.member(
            INTERNAL, "java.util.function.LongSupplier heap = Runtime.getRuntime()::maxMemory;"));
  }

  @Test
  void libraries_areConfinedToFewPackages() {
    knownTo(
        "alipay..",
        "alipay.sofa.jraft.Node",
        "io.jraft",
        "io.jraft.election",
        "io.jraft.commit",
        "io.jraft.read",
        "io.jraft.node",
        "io.jraft.timer",
        "io.disk",
        "io.memory",
        "io.rpc",
        "data.apply",
        "data.snapshot",
        "common.identity",
        "common.extensions");
    knownTo(
        "protobuf..",
        "protobuf.Message",
        "io.jraft..",
        "io.rpc",
        "data.snapshot",
        "common.identity",
        "common.extensions");
    knownTo("netty..", "netty.buffer.ByteBuf", "io.transport.tcp");
    knownTo("caucho..", "caucho.hessian.io.Hessian2Output", "common.wire");
  }

  /** Otherwise two features could use the same field number on one message. */
  @Test
  void privateProtobufFields_areAccessedByOneClass() {
    ARCHITECTURE.check(
        noClasses()
            .that()
            .resideOutsideOfPackage(INTERNAL + ".common.extensions")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.protobuf\\.UnknownFieldSet.*"),
        Violation.member(INTERNAL + ".io.jraft", SHADED + "protobuf.UnknownFieldSet fields;"));
  }

  private static void knownTo(String library, String sampleClass, String... packages) {
    String[] allowed =
        List.of(packages).stream().map(name -> INTERNAL + "." + name).toArray(String[]::new);
    ARCHITECTURE.check(
        noClasses()
            .that()
            .resideOutsideOfPackages(allowed)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(SHADED + library),
        Violation.member(INTERNAL + ".control", SHADED + sampleClass + " value;"));
  }

  /** jraft's private state is exposed through patches, which the compiler checks. */
  @Test
  void privateMembers_areNotAccessedByReflection() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .accessTargetWhere(
                target(nameMatching("setAccessible|trySetAccessible|privateLookupIn"))),
        Violation.member(
            INTERNAL, "void open(java.lang.reflect.Field field) { field.setAccessible(true); }"));
  }

  @Test
  void publicSignatures_exposeNoThirdPartyOrInternalTypes() {
    ARCHITECTURE.check(
        PublicSignatures.rule(
            resideInAnyPackage("io.replistore.raft", "io.replistore.raft.testing"),
            type -> PublicSignatures.isOwn(type) && !type.getPackageName().startsWith(INTERNAL)),
        Violation.member(
            "io.replistore.raft",
            "public void set(" + MembershipLeader.class.getName() + " leader) {}"),
        Violation.member("io.replistore.raft.testing", "public org.slf4j.Logger log;"));
  }
}
