package io.replistore.spring.internal;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** A scheduled method of one bean, whatever that bean's {@code equals} is. */
public record Schedule(@Nullable Object bean, Method method) {
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Schedule that && bean == that.bean && method.equals(that.method);
  }

  @Override
  public int hashCode() {
    return method.hashCode();
  }
}
