package io.replistore.simulator.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** Reads facts about classes from their class files, because an agent must not load them. */
final class TypeIndex {
  static final String THREAD = "java/lang/Thread";

  private final Map<String, Boolean> threads = Collections.synchronizedMap(new HashMap<>());

  Lookup in(@Nullable ClassLoader loader, ClassNode type) {
    return new Lookup(loader, type);
  }

  /** The view of one class. */
  final class Lookup {
    private final @Nullable ClassLoader loader;
    private final String name;
    private final Set<String> volatiles = new HashSet<>();

    private Lookup(@Nullable ClassLoader loader, ClassNode type) {
      this.loader = loader;
      this.name = type.name;
      for (FieldNode field : type.fields) {
        if ((field.access & Opcodes.ACC_VOLATILE) != 0) {
          volatiles.add(field.name);
        }
      }
    }

    /** Whether it is a volatile field of this class. */
    boolean isVolatile(String owner, String field) {
      return owner.equals(name) && volatiles.contains(field);
    }

    boolean isThread(@Nullable String type) {
      if (type == null || loader == null || type.startsWith("java/")) {
        return THREAD.equals(type) || "java/util/concurrent/ForkJoinWorkerThread".equals(type);
      }
      Boolean known = threads.get(type);
      if (known == null) {
        try (InputStream in = loader.getResourceAsStream(type + ".class")) {
          known = in != null && isThread(new ClassReader(in).getSuperName());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        threads.put(type, known);
      }
      return known;
    }
  }
}
