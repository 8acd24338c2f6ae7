package io.replistore.spring.internal.properties;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/**
 * Declares beans only if the store is enabled, and the switches are as given. No other condition
 * may read a property of the starter, because Spring AOT would freeze it: see {@link
 * SwitchedBeans}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Conditional(SwitchedBeans.OnStore.class)
public @interface ConditionalOnStore {
  Switch[] with() default {};

  Switch[] without() default {};
}
