package io.replistore.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Jackson 2 module that serializes the responses of a store as readable JSON. It supports module
 * auto-discovery:
 *
 * <pre>{@code
 * ObjectMapper mapper = new ObjectMapper().findAndRegisterModules();
 * mapper.writeValueAsString(store.kv().get("/config/rate"));
 * }</pre>
 *
 * <p>Keys and values are strings. Bytes that are not valid UTF-8 become {@code data:;base64,...},
 * so that nothing is lost. Revisions and terms are numbers, and lease IDs are hexadecimal strings.
 * The modules {@code jackson-datatype-jdk8} and {@code jackson-datatype-jsr310} must be present
 * too, as they are with Spring.
 */
public final class ReplistoreJackson2Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module with the serializers and deserializers of the store's types. */
  public ReplistoreJackson2Module() {
    super("replistore");
    JsonForm.ALL.forEach(this::add);
    Mixins.ALL.forEach(this::setMixInAnnotation);
    setSerializerModifier(new Jackson2Fallback());
  }

  private <T> void add(JsonForm<T> form) {
    addSerializer(form.type(), new Writer<>(form));
    addKeySerializer(form.type(), new NameWriter<>(form));
    Function<String, T> ofText = form.ofText();
    if (ofText != null) {
      addDeserializer(form.type(), new Reader<>(form.type(), ofText));
      addKeyDeserializer(form.type(), new NameReader(ofText));
    }
  }

  private static final class Writer<T> extends JsonSerializer<T> {
    private final JsonForm<T> form;

    Writer(JsonForm<T> form) {
      this.form = form;
    }

    @Override
    public void serialize(T value, JsonGenerator out, SerializerProvider context)
        throws IOException {
      context.defaultSerializeValue(form.toJson().apply(value), out);
    }
  }

  private static final class NameWriter<T> extends JsonSerializer<T> {
    private final JsonForm<T> form;

    NameWriter(JsonForm<T> form) {
      this.form = form;
    }

    @Override
    public void serialize(T value, JsonGenerator out, SerializerProvider context)
        throws IOException {
      out.writeFieldName(form.toName(value));
    }
  }

  private static final class Reader<T> extends JsonDeserializer<T> {
    private final Class<T> type;
    private final Function<String, T> ofText;

    Reader(Class<T> type, Function<String, T> ofText) {
      this.type = type;
      this.ofText = ofText;
    }

    @Override
    public @Nullable T deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      String text = in.getValueAsString();
      return text == null ? type.cast(context.handleUnexpectedToken(type, in)) : ofText.apply(text);
    }
  }

  private static final class NameReader extends KeyDeserializer {
    private final Function<String, ?> ofText;

    NameReader(Function<String, ?> ofText) {
      this.ofText = ofText;
    }

    @Override
    public Object deserializeKey(String name, DeserializationContext context) {
      return ofText.apply(name);
    }
  }
}
