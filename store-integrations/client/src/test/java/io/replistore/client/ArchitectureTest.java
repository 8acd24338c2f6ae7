package io.replistore.client;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import io.replistore.core.Architecture;
import io.replistore.core.PublicSignatures;
import io.replistore.core.Violation;
import org.junit.jupiter.api.Test;

/** The layers of the client, and its separation from the engine. */
class ArchitectureTest {
  private static final String ROOT = "io.replistore.client";
  private static final String INTERNAL = ROOT + ".internal";
  private static final Architecture ARCHITECTURE = new Architecture(ROOT);

  /** The test of store-core checks that the shared packages do not lead to the engine. */
  @Test
  void client_usesOnlyTheSharedPackagesOfTheCore() {
    ARCHITECTURE.check(
        noClasses()
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.replistore.core..")
                    .and(Architecture.sharedWithClient().negate())),
        Violation.member(INTERNAL, "io.replistore.core.internal.engine.StoreEngine engine;"));
  }

  @Test
  void layers_dependOnlyOnLowerLayers() {
    ARCHITECTURE.check(
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitecture()
            .layer("assembly")
            .definedBy(ROOT, INTERNAL)
            .layer("request")
            .definedBy(INTERNAL + ".request..")
            .layer("watch")
            .definedBy(INTERNAL + ".watch..")
            .layer("route")
            .definedBy(INTERNAL + ".route..")
            .layer("transport")
            .definedBy(INTERNAL + ".transport..")
            .layer("wire")
            .definedBy(INTERNAL + ".wire..")
            .whereLayer("request")
            .mayOnlyAccessLayers("watch", "route", "transport", "wire")
            .whereLayer("watch")
            .mayOnlyAccessLayers("route", "transport", "wire")
            .whereLayer("route")
            .mayOnlyAccessLayers("transport", "wire")
            .whereLayer("transport")
            .mayNotAccessAnyLayer()
            .whereLayer("wire")
            .mayNotAccessAnyLayer(),
        Violation.dependency(INTERNAL + ".route", INTERNAL + ".request"),
        Violation.member(INTERNAL + Architecture.NEW_PACKAGE, ""));
  }

  @Test
  void publicSignatures_exposeNoThirdPartyOrInternalTypes() {
    ARCHITECTURE.check(
        PublicSignatures.rule(
            resideInAnyPackage(ROOT),
            type -> PublicSignatures.isOwn(type) && !type.getPackageName().startsWith(INTERNAL)),
        Violation.member(ROOT, "public io.replistore.gateway.shaded.grpc.Status status;"),
        Violation.member(ROOT, "public " + INTERNAL + ".transport.Transport transport;"));
  }
}
