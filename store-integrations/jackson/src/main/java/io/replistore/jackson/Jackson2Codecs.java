package io.replistore.jackson;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.replistore.api.Bytes;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;

/** JSON codecs backed by a Jackson 2 mapper. */
public final class Jackson2Codecs implements JsonCodecs {
  private final ObjectMapper mapper;

  /** Creates codecs that serialize and deserialize with {@code mapper}. */
  public Jackson2Codecs(ObjectMapper mapper) {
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
    return new OfJson<>(writer, reader);
  }

  private record OfJson<T>(ObjectWriter writer, ObjectReader reader) implements Codec<T> {
    @Override
    public Bytes encode(T value) {
      try {
        return Bytes.of(writer.writeValueAsBytes(value));
      } catch (JsonProcessingException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public T decode(Bytes bytes) {
      try {
        T value = reader.readValue(bytes.toByteArray());
        if (value == null) {
          throw new InvalidArgumentException("bytes", bytes.toString(), "must not be null");
        }
        return value;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
