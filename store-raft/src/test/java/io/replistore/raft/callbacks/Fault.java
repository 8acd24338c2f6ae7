package io.replistore.raft.callbacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** What the application's code throws in one test. */
final class Fault {
  static final String MESSAGE = "the application has failed";

  enum Kind {
    UNCHECKED,
    /** Not an {@code IOException}, which some callbacks declare. */
    CHECKED,
    INTERRUPT,
    /** The usual response of Java code to an interrupt: restore the flag, and throw. */
    INTERRUPT_FLAG,
    ERROR
  }

  private final Kind kind;
  private final Throwable failure;
  private final AtomicInteger calls = new AtomicInteger();

  Fault(Kind kind) {
    this.kind = kind;
    this.failure =
        switch (kind) {
          case UNCHECKED, INTERRUPT_FLAG -> new IllegalStateException(MESSAGE);
          case CHECKED -> new SQLException(MESSAGE);
          case INTERRUPT -> new InterruptedException(MESSAGE);
          case ERROR -> new AssertionError(MESSAGE);
        };
  }

  /** A fault of the same kind that counts its own calls. */
  Fault another() {
    return new Fault(kind);
  }

  boolean isError() {
    return kind == Kind.ERROR;
  }

  /** Throws without declaring it, as Kotlin does. */
  <T> T raise() {
    calls.incrementAndGet();
    if (kind == Kind.INTERRUPT_FLAG) {
      Thread.currentThread().interrupt();
    }
    return Fault.<T, RuntimeException>undeclared(failure);
  }

  @SuppressWarnings("unchecked")
  private static <T, X extends Throwable> T undeclared(Throwable failure) throws X {
    throw (X) failure;
  }

  /** A parser that fails for the text {@code bad}. */
  String parse(String text) {
    return text.equals("bad") ? raise() : text;
  }

  /** Waits for a first failure, and then for another one: the store still calls the application. */
  void awaitFurtherCall(Runnable cause) {
    for (int round = 0; round < 2; round++) {
      int before = round == 0 ? 0 : calls.get();
      until(() -> {
        cause.run();
        return calls.get() > before;
      });
    }
  }

  int calls() {
    return calls.get();
  }

  void awaitCall() {
    until(() -> calls.get() > 0);
  }

  /** The caller gets the failure as it is. */
  void assertPassedOn(ThrowingCallable call) {
    assertThat(thrownBy(call)).isSameAs(failure);
  }

  /** The caller gets {@code type} and keeps its interrupt, or gets the {@link Error}. */
  void assertReportedAs(Class<? extends Throwable> type, ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    boolean isInterrupted = Thread.interrupted();

    assertThat(thrown).isInstanceOf(isError() ? AssertionError.class : type);
    assertThat(isInterrupted).isEqualTo(kind == Kind.INTERRUPT || kind == Kind.INTERRUPT_FLAG);
  }

  /** The caller gets the failure, or an exception that it has caused. */
  void assertCauses(ThrowingCallable call) {
    assertIsCauseOf(thrownBy(call));
  }

  void assertIsCauseOf(Throwable thrown) {
    assertThat(Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)).contains(failure);
  }

  static Throwable thrownBy(ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    Thread.interrupted();
    return thrown;
  }

  static void until(Callable<Boolean> condition) {
    await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).until(condition);
  }
}
