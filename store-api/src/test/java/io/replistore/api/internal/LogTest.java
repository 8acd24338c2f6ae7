package io.replistore.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.System.Logger.Level;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogTest {
  private static final String FORGED = "7\nFORGED";
  private static final String ESCAPED = MessageText.line(FORGED);

  private final List<@Nullable Object> written = new ArrayList<>();
  private final Log log =
      new Log() {
        @Override
        public boolean isEnabled(Level level) {
          return level != Level.DEBUG;
        }

        @Override
        protected void write(Level level, String format, @Nullable Object[] arguments) {
          written.add(format);
          written.addAll(Arrays.asList(arguments));
        }
      };

  private Throwable logged(Throwable failure) {
    log.warn("failed", failure);
    return (Throwable) Objects.requireNonNull(written.getLast());
  }

  private static String printed(Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  @Test
  void messageAndArguments_areEscaped() {
    log.info(FORGED, FORGED, List.of(FORGED), new Exception(FORGED), null, 7L);

    assertThat(written)
        .containsExactly(
            ESCAPED, ESCAPED, "[" + ESCAPED + "]", "java.lang.Exception: " + ESCAPED, null, 7L);
  }

  @Test
  void causesAndSuppressedExceptions_areEscaped() {
    Exception withCause = new IllegalStateException("a", new Exception(FORGED));
    Exception withCycle = new IllegalStateException("a");
    withCycle.addSuppressed(new Exception(FORGED, withCycle));

    for (Exception failure : List.of(withCause, withCycle)) {
      assertThat(printed(logged(failure))).contains(ESCAPED).doesNotContain(FORGED);
    }
  }

  @Test
  void safeException_isKept() {
    Exception failure = new IllegalStateException("a", new Exception());

    assertThat(logged(failure)).isSameAs(failure);
  }

  @Test
  void escapedException_keepsTheClassesAndFramesThatBackendsGroupBy() {
    Exception failure = new IllegalStateException(new NumberFormatException(FORGED));

    Throwable copy = logged(failure);

    assertThat(copy).isExactlyInstanceOf(IllegalStateException.class);
    assertThat(copy.getStackTrace()).isEqualTo(failure.getStackTrace());
    assertThat(copy).cause().isExactlyInstanceOf(NumberFormatException.class).hasMessage(ESCAPED);
  }

  @Test
  void exceptionWithoutAUsualConstructor_isNamedInTheMessage() {
    assertThat(logged(new ParseException(FORGED, 0)))
        .hasMessage("java.text.ParseException: " + ESCAPED);
  }

  @Test
  void textThatThrows_doesNotFailTheCaller() {
    Exception broken =
        new Exception() {
          @Override
          public String getMessage() {
            throw new IllegalStateException(FORGED);
          }
        };

    log.error("failed {}", broken, broken);

    assertThat(written.toString()).contains(broken.getClass().getName()).doesNotContain(FORGED);
  }
}
