package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.NoSuchFileException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.env.Environment;

/** When a boolean falls back after a failed start. */
class KillSwitchTest extends StoredPropertiesFixture {
  static class Payouts {
    final boolean isOn;

    Payouts(@Value("${payouts.enabled:true}") boolean isEnabled, Environment environment)
        throws NoSuchFileException {
      isOn = isEnabled && environment.getProperty("payouts.undeclared", Boolean.class, true);
      switch (environment.getProperty("fault", "")) {
        case "partner" -> throw new IllegalStateException("the bank responded with 503");
        case "quoted" -> throw new IllegalStateException("503: {\"available\":\"false\"}");
        case "file" -> throw new NoSuchFileException("token");
        case "named" -> throw new IllegalStateException("payouts.enabled contradicts the plan");
        case "argument" ->
            throw new IllegalStateException("no plan", new IllegalArgumentException());
        default -> {}
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "enabled, false, partner, false",
    "enabled, off, partner, false",
    "undeclared, FALSE, partner, false",
    "enabled, false, quoted, false",
    "enabled, false, file, false",
    "enabled, false, named, true",
    "enabled, false, argument, true"
  })
  void failedStart_undoesASwitchOnlyIfTheErrorPointsToIt(
      String name, String value, String fault, boolean fallsBack) {
    application(store, Payouts.class).run().close();
    store.kv().put("/app/payouts." + name, value);
    assertThatThrownBy(() -> application(store, Payouts.class).run("--fault=" + fault))
        .isInstanceOf(BeanCreationException.class);

    try (var context = application(store, Payouts.class).run()) {
      assertThat(context.getBean(Payouts.class).isOn).isEqualTo(fallsBack);
    }
  }
}
