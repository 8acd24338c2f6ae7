package io.replistore.spring.internal.config.binding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Period;
import org.junit.jupiter.api.Test;
import org.springframework.boot.convert.ApplicationConversionService;

class PaddedDurationsTest {
  @Test
  void convert_theApplicationHasItsOwnConverter_usesIt() {
    ApplicationConversionService service = new ApplicationConversionService();
    service.addConverter(
        String.class, Duration.class, text -> Duration.ofSeconds(Long.parseLong(text)));

    PaddedDurations.allowIn(service);
    PaddedDurations.allowIn(service);

    assertThat(service.convert("30", Duration.class)).hasSeconds(30);
    assertThat(service.convert(" 2d ", Period.class)).isEqualTo(Period.ofDays(2));
  }
}
