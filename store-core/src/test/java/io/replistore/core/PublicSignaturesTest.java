package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

class PublicSignaturesTest {
  static class Internal {}

  public static class Exposing extends Internal {}

  @Test
  void check_superclassIsNotAllowed_fails() {
    JavaClasses classes = new ClassFileImporter().importClasses(Exposing.class);

    assertThatThrownBy(
            () -> PublicSignatures.check(classes, type -> !type.isEquivalentTo(Internal.class)))
        .hasMessageContainingAll("Exposing", "superclasses");
  }
}
