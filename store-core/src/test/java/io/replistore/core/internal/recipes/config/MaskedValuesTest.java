package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What an application logs about an invalid value does not include the value. */
class MaskedValuesTest {
  private static final String URL = "postgres://shop:made-up-password@db/orders ?ssl=true";

  private final ReplicatedStore store = InMemoryStore.create();

  enum Reader {
    PARSER(values -> values.parse("url", URI::create, URI.create("db"))),
    CODEC(
        values -> values.get("url", Codec.utf8().as(URI::toString, URI::create), URI.create("db"))),
    WRONG_TYPE(values -> values.integer("url", 1)),
    OWN_CALL(values -> URI.create(values.text("url", "db"))),
    ASSERTION(values -> {
      throw new AssertionError(values.text("url", ""));
    }),
    SUPPRESSED(values -> {
      RuntimeException failure = new IllegalStateException("no database");
      failure.addSuppressed(new IOException(values.text("url", "")));
      throw failure;
    });

    final ConfigReader<Object> reader;

    Reader(ConfigReader<Object> reader) {
      this.reader = reader;
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private ConfigView<Object> view(ConfigReader<Object> reader) {
    store.kv().put("/db/url", URL);
    ConfigView<Object> view = store.coordination().config("/db/", reader);
    view.ready().join();
    return view;
  }

  private static String logged(Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  @ParameterizedTest
  @EnumSource
  void invalidValue_isInNoStackTrace(Reader kind) {
    ConfigView<Object> view = view(kind.reader);
    Admin admin = store.coordination().admin();

    Stream<Throwable> failures =
        Stream.of(
            view.rejected().orElseThrow().cause(),
            catchThrowable(view::value),
            catchThrowable(() -> view.change(edit -> edit.put("pool", "6"))),
            catchThrowable(() -> view.change(edit -> edit.put("url", "made-up-password 2"))),
            catchThrowable(() ->
                admin.change(
                    "/db/", admin.values("/db/").revision(), edit -> edit.put("pool", "6"))));

    assertThat(failures.map(MaskedValuesTest::logged))
        .noneMatch(text -> text.contains("made-up-password"));
  }

  @Test
  void maskedCause_keepsItsClassAndItsReason() {
    assertThat(view(Reader.OWN_CALL.reader).rejected().orElseThrow().cause())
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Illegal character");
  }

  static Stream<Throwable> causes() {
    return Stream.of(
        new IllegalArgumentException(URL) {},
        new UncheckedIOException(URL, new IOException()),
        new InvalidPathException(URL, "illegal character"),
        new DateTimeParseException(URL, URL, 0),
        new URISyntaxException(URL, "illegal character"),
        new AssertionError(URL));
  }

  private Stream<Throwable> failures(ConfigView<Object> view) {
    Admin admin = store.coordination().admin();
    return Stream.of(
        catchThrowable(view::value),
        catchThrowable(() -> view.change(edit -> edit.put("pool", "6"))),
        catchThrowable(() ->
            admin.change("/db/", admin.values("/db/").revision(), edit -> edit.put("pool", "6"))));
  }

  @ParameterizedTest
  @MethodSource("causes")
  void messageOfTheStore_isMasked_whateverTheReaderThrows(Throwable cause) {
    ConfigView<Object> view =
        view(values -> {
          throw cause instanceof RuntimeException unchecked
              ? unchecked
              : new CompletionException(cause);
        });

    assertThat(failures(view).map(Throwable::getMessage))
        .noneMatch(text -> text.contains("made-up-password"));
  }

  @ParameterizedTest
  @MethodSource("causes")
  void nestedCause_keepsItsClass(Throwable cause) {
    ConfigView<Object> view =
        view(values -> {
          throw new IllegalStateException(URL, cause);
        });

    assertThat(view.rejected().orElseThrow().cause())
        .hasMessageNotContaining("made-up-password")
        .hasCauseExactlyInstanceOf(cause.getClass());
    assertThat(failures(view))
        .allSatisfy(failure ->
            assertThat(Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
                .anyMatch(one -> one.getClass() == cause.getClass()));
  }

  @Test
  void error_isTheCauseOfTheCause() {
    ConfigView<Object> view = view(Reader.ASSERTION.reader);

    assertThat(catchThrowable(() -> view.change(edit -> edit.put("pool", "6"))).getCause())
        .hasCauseExactlyInstanceOf(AssertionError.class);
  }

  @Test
  void valueThatCannotBeRead_isStillAvailableOnRequest() {
    assertThat(view(Reader.PARSER.reader).rejected().orElseThrow().cause())
        .isInstanceOfSatisfying(
            InvalidArgumentException.class,
            e -> assertThat(e.actual()).contains("made-up-password"));
  }

  @Test
  void applicationsOwnException_isPassedOnAsItIs() {
    RuntimeException own = new IllegalArgumentException(URL) {};

    assertThat(
            view(
                    values -> {
                      throw own;
                    })
                .rejected()
                .orElseThrow()
                .cause())
        .isSameAs(own);
  }
}
