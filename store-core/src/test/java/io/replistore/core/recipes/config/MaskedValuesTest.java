package io.replistore.core.recipes.config;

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
import java.net.URI;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    ASSERTION(
        values -> {
          throw new AssertionError(values.text("url", ""));
        }),
    SUPPRESSED(
        values -> {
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
            catchThrowable(
                () ->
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
            view(values -> {
                  throw own;
                })
                .rejected()
                .orElseThrow()
                .cause())
        .isSameAs(own);
  }
}
