package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.PlantedBug;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A change to the store must not leave the catalogue behind. */
class PlantedBugTest {
  @ParameterizedTest
  @MethodSource("io.replistore.core.PlantedBug#all")
  void bug_stillAppliesAndCompiles(PlantedBug bug, @TempDir Path classes) throws IOException {
    bug.compile(classes);

    assertThat(classes).isDirectoryRecursivelyContaining("glob:**.class");
  }
}
