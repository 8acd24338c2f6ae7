package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;

/**
 * The hooks that fix the order of reflected members. The JVM's order depends on memory addresses,
 * and frameworks schedule jobs and call listeners in it.
 */
public final class ReflectionHooks {
  private static final String CLASS = "java.lang.Class";

  private ReflectionHooks() {}

  @Hook(value = INSTEAD, type = CLASS)
  public static Method[] getDeclaredMethods(Class<?> type) {
    return sorted(type.getDeclaredMethods());
  }

  @Hook(value = INSTEAD, type = CLASS)
  public static Method[] getMethods(Class<?> type) {
    return sorted(type.getMethods());
  }

  @Hook(value = INSTEAD, type = CLASS)
  public static Constructor<?>[] getDeclaredConstructors(Class<?> type) {
    return sorted(type.getDeclaredConstructors());
  }

  @Hook(value = INSTEAD, type = CLASS)
  public static Constructor<?>[] getConstructors(Class<?> type) {
    return sorted(type.getConstructors());
  }

  private static <T extends Executable> T[] sorted(T[] members) {
    Arrays.sort(members, ReflectionHooks::compare);
    return members;
  }

  private static int compare(Executable one, Executable other) {
    int byName = one.getName().compareTo(other.getName());
    return byName != 0 ? byName : one.toString().compareTo(other.toString());
  }
}
