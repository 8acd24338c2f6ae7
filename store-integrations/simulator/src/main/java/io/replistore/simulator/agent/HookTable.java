package io.replistore.simulator.agent;

import io.replistore.simulator.runtime.Hook;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * All methods with a {@link Hook} annotation. They are read from class files, because reflection
 * would load the classes of their parameters before those can be rewritten.
 */
final class HookTable {
  private static final List<String> CLASSES =
      List.of(
          "runtime/ClockHooks",
          "runtime/CodeHooks",
          "runtime/FailureHooks",
          "runtime/FileHooks",
          "runtime/ParkHooks",
          "runtime/PoolHooks",
          "runtime/RandomHooks",
          "runtime/ReflectionHooks",
          "runtime/SharedPoolHooks",
          "runtime/SystemHooks",
          "runtime/ThreadHooks",
          "device/ApiHooks",
          "device/InvariantHooks",
          "device/LaunchHooks",
          "device/QuorumHooks",
          "device/RecipeHooks",
          "device/RocksHooks",
          "device/TickerHooks",
          "device/StoreHooks");

  /** One hook for the method {@code target} of the class {@code type}. */
  record Entry(
      Hook.Kind kind,
      String type,
      String target,
      boolean anyArguments,
      String owner,
      String name,
      String descriptor) {
    MethodInsnNode call() {
      return new MethodInsnNode(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }

    Type[] parameters() {
      return Type.getArgumentTypes(descriptor);
    }

    Type result() {
      return Type.getReturnType(descriptor);
    }

    /** Whether it takes exactly the receiver and the arguments of a method. */
    boolean takes(boolean hasReceiver, String method) {
      Type[] own = parameters();
      Type[] arguments = Type.getArgumentTypes(method);
      int first = hasReceiver ? 1 : 0;
      return own.length == first + arguments.length
          && Arrays.equals(own, first, own.length, arguments, 0, arguments.length, Entry::accepts);
    }

    private static int accepts(Type own, Type actual) {
      boolean isAny = own.equals(Type.getType(Object.class)) && actual.getSort() >= Type.ARRAY;
      return isAny || own.equals(actual) ? 0 : 1;
    }
  }

  private final Map<String, List<Entry>> adviceByType = new HashMap<>();
  private final Map<String, List<Entry>> replacementsByMethod = new HashMap<>();

  HookTable() throws IOException {
    for (String name : CLASSES) {
      ClassNode hooks = new ClassNode();
      try (InputStream in =
          ClassLoader.getSystemResourceAsStream("io/replistore/simulator/" + name + ".class")) {
        new ClassReader(in).accept(hooks, ClassReader.SKIP_CODE);
      }
      for (MethodNode method : hooks.methods) {
        if (method.invisibleAnnotations != null) {
          method.invisibleAnnotations.forEach(hook -> add(hooks.name, method, hook));
        }
      }
    }
  }

  private void add(String owner, MethodNode method, AnnotationNode hook) {
    Map<Object, Object> values = new HashMap<>();
    for (int i = 0; i < hook.values.size(); i += 2) {
      values.put(hook.values.get(i), hook.values.get(i + 1));
    }
    Hook.Kind kind = Hook.Kind.valueOf(((String[]) values.getOrDefault("value", ""))[1]);
    String type = String.valueOf(values.get("type")).replace('.', '/');
    boolean anyArguments = Boolean.TRUE.equals(values.get("anyArguments"));
    for (Object target : (List<?>) values.getOrDefault("methods", List.of(method.name))) {
      Entry entry =
          new Entry(kind, type, (String) target, anyArguments, owner, method.name, method.desc);
      boolean replaces = kind == Hook.Kind.INSTEAD;
      (replaces ? replacementsByMethod : adviceByType)
          .computeIfAbsent(replaces ? entry.target : type, absent -> new ArrayList<>())
          .add(entry);
    }
  }

  /** The hooks that run before or after methods of {@code type}. */
  List<Entry> advice(String type) {
    return adviceByType.getOrDefault(type, List.of());
  }

  /** The hooks that replace calls of methods with this name. */
  List<Entry> replacements(String method) {
    return replacementsByMethod.getOrDefault(method, List.of());
  }
}
