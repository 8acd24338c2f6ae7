package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class LoggedFailureTest {
  @Test
  void lineBreaks_areEscapedInAllMessages() {
    Exception failure = new IllegalStateException("a", new Exception("b\nFORGED"));
    failure.addSuppressed(new Exception("c\rFORGED", failure));
    StringWriter text = new StringWriter();
    LoggedFailure.of(failure).printStackTrace(new PrintWriter(text));
    assertThat(text.toString())
        .contains("IllegalStateException: a", "FORGED")
        .doesNotContain("\nFORGED", "\rFORGED");
  }

  @Test
  void safeException_isKept() {
    Exception failure = new IllegalStateException("a");
    assertThat(LoggedFailure.of(failure)).isSameAs(failure);
  }
}
