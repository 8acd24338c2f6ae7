package io.replistore.simulator.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Makes the agent call a public static method instead of, before or after a method of {@link
 * #type}. Its parameters are the receiver, if there is one, and the arguments. In advice, {@code
 * Object} stands for any class.
 */
@Target(ElementType.METHOD)
public @interface Hook {
  /** When the hook is called. */
  Kind value();

  /** The name of the class. */
  String type();

  /** The names of the methods; by default that of the hook. */
  String[] methods() default {};

  /** Whether it applies to all overloads, and is passed only the parameters that it declares. */
  boolean anyArguments() default false;

  /** When a hook is called. */
  enum Kind {
    /** At each call site. This also works for native methods. */
    INSTEAD,

    /** On entry of all overloads, which then run on the object that the hook returns. */
    RECEIVER,

    /** On entry. If it returns true or an object, the method returns immediately. */
    BEFORE,

    /** On return. If it has a result, its only parameter is the result that it replaces. */
    AFTER
  }
}
