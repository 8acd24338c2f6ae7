package io.replistore.jackson;

import io.replistore.api.Bytes;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import java.lang.reflect.Type;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;

/** JSON codecs backed by a Jackson 3 mapper. */
public final class JacksonCodecs implements JsonCodecs {
  private final ObjectMapper mapper;

  /** Creates codecs that serialize and deserialize with {@code mapper}. */
  public JacksonCodecs(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  @Override
  public <T> Codec<T> of(Type type) {
    JavaType javaType = mapper.constructType(type);
    // Equal values must have equal bytes, and the encoder never writes trailing tokens.
    ObjectWriter writer =
        mapper.writerFor(javaType).with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    ObjectReader reader =
        mapper.readerFor(javaType).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    return Codec.of(
        value -> Bytes.of(writer.writeValueAsBytes(value)),
        bytes -> {
          T value = reader.readValue(bytes.toByteArray());
          if (value == null) {
            throw new InvalidArgumentException("bytes", bytes.toString(), "must not be null");
          }
          return value;
        });
  }
}
