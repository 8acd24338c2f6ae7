package io.replistore.gateway;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The layers of the gateway, and what applications must not see. */
@AnalyzeClasses(
    packages = "io.replistore.gateway",
    importOptions = ArchitectureTest.OwnClasses.class)
class ArchitectureTest {
  private static final String ROOT = "io.replistore.gateway";

  /** Excludes tests and relocated classes. */
  static final class OwnClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("test-classes") && !location.contains("/gateway/shaded/");
    }
  }

  @ArchTest
  static final ArchRule layers =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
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
          .mayNotAccessAnyLayer();

  @ArchTest
  static final ArchRule services_haveNoCycles =
      SlicesRuleDefinition.slices().matching(ROOT + ".(*).(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule publicSignatures_nameNothingRelocated =
      noMethods()
          .that()
          .areDeclaredInClassesThat()
          .resideInAPackage(ROOT)
          .and()
          .arePublic()
          .should()
          .haveRawReturnType(JavaClass.Predicates.resideInAPackage(ROOT + ".shaded.."));

  @ArchTest
  static final ArchRule gateway_usesOnlyPublicStoreInterfaces =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.replistore.core..", "io.replistore.raft..");

  @ArchTest
  static final ArchRule memoryLimits_comeFromTheStore =
      noClasses().should().callMethod(Runtime.class, "maxMemory");

  /** The JDK's timeout thread never exits, and retains the class loader of its first user. */
  @ArchTest
  static final ArchRule futures_doNotUseJdkTimeouts =
      noClasses()
          .should()
          .callMethod(CompletableFuture.class, "orTimeout", long.class, TimeUnit.class)
          .orShould()
          .callMethod(
              CompletableFuture.class,
              "completeOnTimeout",
              Object.class,
              long.class,
              TimeUnit.class);
}
