package io.replistore.spring.internal.config.binding;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Period;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.ConditionalGenericConverter;

/** Ignores the whitespace around a duration, as Spring does for numbers, flags and enums. */
@PaddedDurations.Stripped
final class PaddedDurations implements ConditionalGenericConverter {
  private static final TypeDescriptor STRIPPED =
      new TypeDescriptor(
          ResolvableType.forClass(String.class), null, PaddedDurations.class.getAnnotations());

  private final ConversionService service;

  /** Marks a text for the next converter, which may be the application's own. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Stripped {}

  private PaddedDurations(ConversionService service) {
    this.service = service;
  }

  /** Changes only the service that Spring Boot creates for each application. */
  static void allowIn(@Nullable ConversionService service) {
    if (service instanceof ApplicationConversionService own
        && !own.equals(ApplicationConversionService.getSharedInstance())) {
      own.addConverter(new PaddedDurations(own));
    }
  }

  @Override
  public Set<ConvertiblePair> getConvertibleTypes() {
    return Set.of(
        new ConvertiblePair(String.class, Duration.class),
        new ConvertiblePair(String.class, Period.class));
  }

  @Override
  public boolean matches(TypeDescriptor from, TypeDescriptor to) {
    return !from.hasAnnotation(Stripped.class);
  }

  @Override
  public @Nullable Object convert(@Nullable Object text, TypeDescriptor from, TypeDescriptor to) {
    return text == null ? null : service.convert(text.toString().strip(), STRIPPED, to);
  }
}
