package io.replistore.spring.internal.config;

import java.time.Duration;
import java.time.Period;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;

/** Ignores the whitespace around a duration, as Spring does for numbers, flags and enums. */
final class PaddedDurations implements GenericConverter {
  private static final ConversionService STANDARD =
      ApplicationConversionService.getSharedInstance();

  /** Changes only the service that Spring Boot creates for each application. */
  static void allowIn(@Nullable ConversionService service) {
    if (service instanceof ApplicationConversionService own && !own.equals(STANDARD)) {
      own.addConverter(new PaddedDurations());
    }
  }

  @Override
  public Set<ConvertiblePair> getConvertibleTypes() {
    return Set.of(
        new ConvertiblePair(String.class, Duration.class),
        new ConvertiblePair(String.class, Period.class));
  }

  @Override
  public @Nullable Object convert(@Nullable Object text, TypeDescriptor from, TypeDescriptor to) {
    return text == null ? null : STANDARD.convert(text.toString().strip(), from, to);
  }
}
