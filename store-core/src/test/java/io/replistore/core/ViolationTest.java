package io.replistore.core;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

class ViolationTest {
  private static final String MEMORY = "io.replistore.core.internal.common.memory";
  private static final Architecture ARCHITECTURE = new Architecture(MEMORY);
  private static final ArchRule NO_SQL =
      noClasses().should().dependOnClassesThat().resideInAPackage("java.sql");

  @Test
  void check_ruleAcceptsTheViolation_fails() {
    assertThatThrownBy(
            () -> ARCHITECTURE.check(NO_SQL, Violation.member(MEMORY, "java.util.Date date;")))
        .hasMessageContaining("the rule must reject");
  }

  @Test
  void check_packageOfTheViolationIsGone_fails() {
    assertThatThrownBy(() ->
            ARCHITECTURE.check(NO_SQL, Violation.member(MEMORY + ".old", "java.sql.Date date;")))
        .hasMessageContaining("memory.old exists");
  }
}
