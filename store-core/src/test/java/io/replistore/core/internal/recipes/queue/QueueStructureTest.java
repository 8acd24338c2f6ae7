package io.replistore.core.internal.recipes.queue;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.replistore.core.Architecture;
import io.replistore.core.Violation;
import org.junit.jupiter.api.Test;

class QueueStructureTest {
  private static final String PACKAGE = QueueStructureTest.class.getPackageName();

  /** Each source file is a slice, with its nested classes. */
  private static final SliceAssignment FILES =
      new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
          return type.getPackageName().equals(PACKAGE)
              ? SliceIdentifier.of(type.getName().replaceAll("\\$.*", ""))
              : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
          return "the files of the package";
        }
      };

  @Test
  void files_haveNoCycle() {
    new Architecture(PACKAGE)
        .check(
            slices().assignedFrom(FILES).should().beFreeOfCycles(),
            Violation.cycle(PACKAGE, PACKAGE));
  }
}
