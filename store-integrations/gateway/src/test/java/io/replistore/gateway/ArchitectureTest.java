package io.replistore.gateway;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.replistore.core.Architecture.memberOf;

import io.replistore.core.Architecture;
import io.replistore.core.PublicSignatures;
import io.replistore.core.Violation;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The layers of the gateway, and what applications must not see. */
class ArchitectureTest {
  private static final String ROOT = "io.replistore.gateway";
  private static final Architecture ARCHITECTURE = new Architecture(ROOT);

  @Test
  void layers_dependOnlyOnLowerLayers() {
    ARCHITECTURE.check(
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitectureIgnoring(ROOT, ROOT + ".log")
            .layer("translate")
            .definedBy(ROOT + ".translate")
            .layer("auth")
            .definedBy(ROOT + ".auth")
            .layer("service")
            .definedBy(ROOT + ".service..")
            .layer("console")
            .definedBy(ROOT + ".console")
            .layer("rpc")
            .definedBy(ROOT + ".rpc")
            .layer("http")
            .definedBy(ROOT + ".http")
            .layer("port")
            .definedBy(ROOT + ".port")
            .whereLayer("port")
            .mayOnlyAccessLayers("translate", "auth", "service", "console", "rpc", "http")
            .whereLayer("http")
            .mayOnlyAccessLayers("translate", "service", "console")
            .whereLayer("rpc")
            .mayOnlyAccessLayers("translate", "service")
            .whereLayer("console")
            .mayNotAccessAnyLayer()
            .whereLayer("service")
            .mayOnlyAccessLayers("translate", "auth")
            .whereLayer("auth")
            .mayOnlyAccessLayers("translate")
            .whereLayer("translate")
            .mayNotAccessAnyLayer(),
        Violation.dependency(ROOT + ".service.kv", ROOT + ".rpc"),
        Violation.dependency(ROOT + ".translate", ROOT + ".auth"),
        Violation.member(ROOT + Architecture.NEW_PACKAGE, ""));
  }

  @Test
  void packages_haveNoCycles() {
    ARCHITECTURE.check(
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles(),
        Violation.cycle(ROOT + ".service.kv", ROOT + ".service.lease"),
        Violation.cycle(ROOT + ".service", ROOT + ".service.kv"));
  }

  @Test
  void publicSignatures_nameNothingRelocated() {
    ARCHITECTURE.check(
        PublicSignatures.rule(resideInAnyPackage(ROOT), PublicSignatures::isOwn),
        Violation.member(
            ROOT, "public void set(io.replistore.gateway.shaded.grpc.Status status) {}"));
  }

  @Test
  void gateway_usesOnlyPublicStoreInterfaces() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.replistore.core..", "io.replistore.raft.."),
        Violation.member(ROOT + ".service", "io.replistore.core.time.Ticker ticker;"));
  }

  @Test
  void memoryLimits_comeFromTheStore() {
    ARCHITECTURE.check(
        noClasses().should().accessTargetWhere(memberOf(Runtime.class, "maxMemory")),
        Violation.expression(ROOT + ".service", "Runtime.getRuntime().maxMemory()"),
        Violation.member(
            ROOT + ".service",
            "java.util.function.LongSupplier heap = Runtime.getRuntime()::maxMemory;"));
  }

  /** The JDK's timeout thread never exits, and retains the class loader of its first user. */
  @Test
  void futures_doNotUseJdkTimeouts() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .accessTargetWhere(memberOf(CompletableFuture.class, "orTimeout", "completeOnTimeout")),
        Violation.expression(
            ROOT + ".service", "new java.util.concurrent.CompletableFuture<>().orTimeout(1, null)"),
        Violation.expression(
            ROOT + ".service",
            "new java.util.concurrent.CompletableFuture<>().completeOnTimeout(1, 1, null)"));
  }
}
