package io.replistore.jackson;

import io.replistore.api.codec.Codec;
import java.lang.reflect.Type;

/**
 * Creates codecs that store values as JSON, using the application's own mapper.
 *
 * <pre>{@code
 * JsonCodecs json = new JacksonCodecs(mapper);
 * KeySpace<String, Order> orders =
 *     store.coordination().keySpace("/orders/", Codec.utf8(), json.of(Order.class));
 * }</pre>
 *
 * <p>During a deployment, two versions of the application share the values, and a write replaces
 * the whole value. So give each stored record a component that carries the properties of later
 * versions, a map annotated with {@code JsonAnyGetter} and {@code JsonAnySetter}, pass it on
 * whenever you copy the record, and add only nullable properties.
 */
public interface JsonCodecs {
  default <T> Codec<T> of(Class<T> type) {
    return of((Type) type);
  }

  /**
   * A codec for values of a generic type, such as {@code List<Order>}.
   *
   * @param type must be the type {@code T}
   */
  <T> Codec<T> of(Type type);
}
