package io.replistore.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.impl.UnsupportedTypeSerializer;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes the optionals and times in the store's results as Jackson 3 does, if Jackson 2 lacks its
 * modules for them. The application's own types still fail, because they could not be read back.
 */
final class Jackson2Fallback extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription type, JsonSerializer<?> found) {
    return found instanceof UnsupportedTypeSerializer ? new Writer(found) : found;
  }

  private static @Nullable Object plain(Object value) {
    if (value instanceof Optional<?> optional) {
      return optional.map(Jackson2Fallback::plain).orElse(null);
    }
    if (value instanceof OptionalLong number) {
      return number.isPresent() ? number.getAsLong() : null;
    }
    if (value instanceof OptionalInt number) {
      return number.isPresent() ? number.getAsInt() : null;
    }
    return value.getClass().getPackageName().equals("java.time") ? value.toString() : value;
  }

  private static final class Writer extends JsonSerializer<Object> implements ContextualSerializer {
    private final JsonSerializer<?> failing;

    Writer(JsonSerializer<?> failing) {
      this.failing = failing;
    }

    @Override
    public JsonSerializer<?> createContextual(
        SerializerProvider context, @Nullable BeanProperty property) {
      boolean isOfStore =
          property != null
              && property.getMember() != null
              && property
                  .getMember()
                  .getDeclaringClass()
                  .getName()
                  .startsWith("io.replistore.api.");
      return isOfStore ? this : failing;
    }

    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider context)
        throws IOException {
      context.defaultSerializeValue(plain(value), out);
    }
  }
}
