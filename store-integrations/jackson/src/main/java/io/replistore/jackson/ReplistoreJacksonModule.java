package io.replistore.jackson;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * A Jackson 3 module that serializes the responses of a store as readable JSON. It supports module
 * auto-discovery:
 *
 * <pre>{@code
 * JsonMapper mapper = JsonMapper.builder().findAndAddModules().build();
 * mapper.writeValueAsString(store.kv().get("/config/rate"));
 * }</pre>
 *
 * <p>Keys and values are strings. Bytes that are not valid UTF-8 become {@code data:;base64,...},
 * so that nothing is lost. Revisions and terms are numbers, and lease IDs are hexadecimal strings.
 */
public final class ReplistoreJacksonModule extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module with the serializers and deserializers of the store's types. */
  public ReplistoreJacksonModule() {
    super("replistore");
    JsonForm.ALL.forEach(this::add);
    Mixins.ALL.forEach(this::setMixInAnnotation);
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

  private static final class Writer<T> extends ValueSerializer<T> {
    private final JsonForm<T> form;

    Writer(JsonForm<T> form) {
      this.form = form;
    }

    @Override
    public void serialize(T value, JsonGenerator out, SerializationContext context) {
      context.writeValue(out, form.toJson().apply(value));
    }
  }

  private static final class NameWriter<T> extends ValueSerializer<T> {
    private final JsonForm<T> form;

    NameWriter(JsonForm<T> form) {
      this.form = form;
    }

    @Override
    public void serialize(T value, JsonGenerator out, SerializationContext context) {
      out.writeName(form.toName(value));
    }
  }

  private static final class Reader<T> extends ValueDeserializer<T> {
    private final Class<T> type;
    private final Function<String, T> ofText;

    Reader(Class<T> type, Function<String, T> ofText) {
      this.type = type;
      this.ofText = ofText;
    }

    @Override
    public @Nullable T deserialize(JsonParser in, DeserializationContext context) {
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
