package io.replistore.simulator.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Rewrites each class of a worker JVM as it is loaded. */
public final class Agent implements ClassFileTransformer {
  private static final String RUNTIME = "io/replistore/simulator/runtime/";

  private static volatile @Nullable String failure;

  private final HookTable hooks = new HookTable();
  private final TypeIndex types = new TypeIndex();
  private final String home = locationOf(Agent.class.getProtectionDomain());

  private Agent() throws IOException {}

  /** Called by the JVM. */
  public static void premain(@Nullable String arguments, Instrumentation instrumentation)
      throws IOException, UnmodifiableClassException {
    Agent agent = new Agent();
    // A class that the agent itself needs must not be loaded while it is being transformed.
    for (String name : List.of("java/lang/Thread", "java/util/concurrent/ConcurrentHashMap")) {
      try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
        agent.rewrite(null, Depth.ofJdk(name), "", in.readAllBytes());
      }
    }
    instrumentation.addTransformer(agent, true);
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      String name = type.getName().replace('.', '/');
      if (instrumentation.isModifiableClass(type) && agent.changes(name, Depth.ofJdk(name))) {
        loaded.add(type);
      }
    }
    instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
  }

  /** A class that could not be rewritten, after which no run is deterministic. */
  public static Optional<AssertionError> failure() {
    return Optional.ofNullable(failure).map(AssertionError::new);
  }

  private static String locationOf(@Nullable ProtectionDomain domain) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    return source == null || source.getLocation() == null ? "" : source.getLocation().toString();
  }

  private boolean changes(String name, Depth depth) {
    return depth != Depth.ADVICE || !hooks.advice(name).isEmpty();
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    String location = locationOf(domain);
    if (name == null
        || name.startsWith(RUNTIME)
        || name.startsWith("org/objectweb/asm/")
        || name.startsWith("org/jacoco/agent/")
        || location.equals(home)) {
      return null;
    }
    boolean isJdk = loader == null || location.startsWith("jrt:") || name.startsWith("jdk/");
    Depth depth = isJdk ? Depth.ofJdk(name) : Depth.of(name, location);
    try {
      return changes(name, depth) ? rewrite(loader, depth, location, bytes) : null;
    } catch (RuntimeException | LinkageError e) {
      failure = "cannot be simulated: failed to rewrite class " + name + ": " + e;
      return null;
    }
  }

  private byte[] rewrite(@Nullable ClassLoader loader, Depth depth, String location, byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    ClassNode type = new ClassNode();
    reader.accept(type, 0);
    TypeIndex.Lookup lookup = types.in(loader, type);
    List<HookTable.Entry> advice = new ArrayList<>(hooks.advice(type.name));
    if (lookup.isThread(type.superName)) {
      for (HookTable.Entry hook : hooks.advice(TypeIndex.THREAD)) {
        if (hook.target().equals("run")) {
          advice.add(hook);
        }
      }
    }
    for (MethodNode method : type.methods) {
      if (method.instructions.size() > 0) {
        if (depth != Depth.ADVICE) {
          new MethodRewriter(hooks, lookup, depth, type, method).rewrite();
        }
        for (HookTable.Entry hook : advice) {
          Advice.apply(hook, method);
        }
      }
    }
    if (depth == Depth.LIBRARY || depth == Depth.PREEMPTIBLE) {
      ApiBridges.add(type, location);
    }
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }
}
