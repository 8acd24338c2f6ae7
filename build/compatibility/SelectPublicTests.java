import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ASM9;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Removes from a release's compiled tests each method and field that uses an internal class or
 * member, directly or through fixtures, and prints the removed tests. The rest links against the
 * public API only, so no refactoring can break it or change the selection.
 *
 * <p>Arguments: the directory of the test classes, the paths of the main sources that were compiled
 * with them, then the jars of the release's recorded API.
 */
public final class SelectPublicTests {
  private final Map<String, ClassNode> tests = new TreeMap<>();
  private final Map<String, ClassNode> api = new HashMap<>();

  /** The users of each symbol. A symbol is a class name, or the result of {@link #symbol}. */
  private final Map<String, Set<String>> users = new HashMap<>();

  /** The symbols to remove, each with the chain of uses that leads to an internal one. */
  private final Map<String, String> internal = new HashMap<>();

  public static void main(String[] args) throws IOException {
    SelectPublicTests selection = new SelectPublicTests();
    read(Path.of(args[0]), selection.tests);
    for (String jar : List.of(args).subList(2, args.length)) {
      try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
        read(files.getPath("/"), selection.api);
      }
    }
    selection.tests.values().forEach(selection::recordUses);
    selection.markUsersOfInternals();
    for (ClassNode type : selection.tests.values()) {
      selection.removeInternals(type);
      rewrite(Path.of(args[0]), type, List.of(args[1].split("\n")));
    }
  }

  /** Moves the copied classes to another package, where they do not hide this version's. */
  private static void rewrite(Path root, ClassNode type, List<String> copied) throws IOException {
    Remapper names =
        new Remapper(ASM9) {
          @Override
          public String map(String name) {
            String source = "/" + name.split("\\$")[0] + ".java";
            return copied.stream().anyMatch(path -> path.endsWith(source))
                ? "copied/" + name
                : name;
          }
        };
    ClassWriter writer = new ClassWriter(0);
    type.accept(new ClassRemapper(writer, names));
    Files.delete(root.resolve(type.name + ".class"));
    Path file = root.resolve(names.map(type.name) + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, writer.toByteArray());
  }

  private static void read(Path root, Map<String, ClassNode> classes) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(type, 0);
        classes.put(type.name, type);
      }
    }
  }

  private void recordUses(ClassNode type) {
    ClassVisitor header = recorder(type.name, type);
    annotations(type.visibleAnnotations)
        .forEach(a -> a.accept(header.visitAnnotation(a.desc, true)));
    for (FieldNode field : type.fields) {
      String symbol = symbol(type, field.name, field.desc);
      field.accept(recorder(symbol, type));
      if (field.visibleAnnotations != null) {
        use(type.name, symbol);
      }
    }
    for (MethodNode method : type.methods) {
      String symbol = symbol(type, method.name, method.desc);
      method.accept(recorder(symbol, type));
      if (isCalledImplicitly(type, method)) {
        use(type.name, symbol);
      }
      type.methods.stream()
          .filter(source -> suppliesArguments(source, method))
          .forEach(source -> use(symbol, symbol(type, source.name, source.desc)));
    }
  }

  /** Records that the user needs its own class, and all symbols that the visitor receives. */
  private ClassVisitor recorder(String user, ClassNode type) {
    Remapper names =
        new Remapper(ASM9) {
          @Override
          public String map(String name) {
            use(user, name);
            if (isInternal(name)) {
              internal.put(name, name);
            }
            return name;
          }

          @Override
          public String mapMethodName(String owner, String name, String descriptor) {
            useMember(user, owner, name, descriptor);
            return name;
          }

          @Override
          public String mapFieldName(String owner, String name, String descriptor) {
            return mapMethodName(owner, name, descriptor);
          }
        };
    ClassVisitor visitor = new ClassRemapper(new ClassNode(), names);
    String[] interfaces = type.interfaces.toArray(String[]::new);
    visitor.visit(type.version, type.access, type.name, type.signature, type.superName, interfaces);
    return visitor;
  }

  private void use(String user, String symbol) {
    users.computeIfAbsent(symbol, unused -> new HashSet<>()).add(user);
  }

  private void useMember(String user, String owner, String name, String descriptor) {
    ClassNode type = tests.getOrDefault(owner, api.get(owner));
    if (type == null) {
      return;
    }
    Integer access = access(type, name, descriptor);
    if (access == null) {
      supertypes(type).forEach(parent -> useMember(user, parent, name, descriptor));
      return;
    }
    String symbol = symbol(type, name, descriptor);
    use(user, symbol);
    if (api.containsKey(owner) && !isVisible(access)) {
      internal.put(symbol, symbol);
    }
  }

  private boolean isInternal(String name) {
    if (api.containsKey(name)) {
      return name.contains("/internal/") || !isVisible(api.get(name).access);
    }
    if (name.startsWith("io/replistore/gateway/shaded/")) {
      return false; // Tests use gRPC and etcd's stubs as a client of the gateway's protocol.
    }
    // ArchUnit reads the internal classes without naming them.
    return name.startsWith("com/tngtech/archunit/")
        || (name.startsWith("io/replistore/") && !tests.containsKey(name));
  }

  /** Whether the JVM, a framework or a virtual call can run the method, so its class needs it. */
  private boolean isCalledImplicitly(ClassNode type, MethodNode method) {
    return Set.of("<init>", "<clinit>", "main").contains(method.name)
        || (method.visibleAnnotations != null && !isTest(method))
        || supertypes(type).anyMatch(parent -> mayDeclare(parent, method));
  }

  private boolean mayDeclare(String name, MethodNode method) {
    ClassNode type = tests.get(name);
    if (type != null) {
      return access(type, method.name, method.desc) != null
          || supertypes(type).anyMatch(parent -> mayDeclare(parent, method));
    }
    return switch (name) {
      case "java/lang/Object" -> Set.of("equals", "hashCode", "toString").contains(method.name);
      case "java/lang/AutoCloseable" -> method.name.equals("close");
      default -> isVisible(method.access);
    };
  }

  private void markUsersOfInternals() {
    Deque<String> pending = new ArrayDeque<>(internal.keySet());
    while (!pending.isEmpty()) {
      String symbol = pending.remove();
      for (String user : users.getOrDefault(symbol, Set.of())) {
        if (internal.putIfAbsent(user, user + " -> " + internal.get(symbol)) == null) {
          pending.add(user);
        }
      }
    }
  }

  private void removeInternals(ClassNode type) {
    type.methods.stream()
        .filter(SelectPublicTests::isTest)
        .map(test -> internal.get(symbol(type, test.name, test.desc)))
        .filter(Objects::nonNull)
        .forEach(chain -> System.out.println(chain.replaceAll(":\\S+|\\w+/", "")));
    type.methods.removeIf(method -> internal.containsKey(symbol(type, method.name, method.desc)));
    type.fields.removeIf(field -> internal.containsKey(symbol(type, field.name, field.desc)));
    if (internal.containsKey(type.name)) {
      // An empty class remains, because reflection loads enclosing and nested classes.
      type.superName = "java/lang/Object";
      type.interfaces.clear();
      type.signature = null;
      type.visibleAnnotations = null;
    }
  }

  private static boolean isTest(MethodNode method) {
    return annotations(method.visibleAnnotations)
        .anyMatch(a -> a.desc.matches(".*(Test|TestFactory|TestTemplate|Simulated);"));
  }

  private static boolean suppliesArguments(MethodNode source, MethodNode test) {
    return annotations(test.visibleAnnotations)
        .filter(a -> a.desc.endsWith("/MethodSource;"))
        .map(a -> a.values == null ? List.of(test.name) : (List<?>) a.values.get(1))
        .anyMatch(names -> names.contains(source.name));
  }

  /** Returns the member's access flags, or null if the class does not declare it. */
  private static Integer access(ClassNode type, String name, String descriptor) {
    for (MethodNode method : type.methods) {
      if (method.name.equals(name) && method.desc.equals(descriptor)) {
        return method.access;
      }
    }
    for (FieldNode field : type.fields) {
      if (field.name.equals(name) && field.desc.equals(descriptor)) {
        return field.access;
      }
    }
    return null;
  }

  private static boolean isVisible(int access) {
    return (access & (ACC_PUBLIC | ACC_PROTECTED)) != 0;
  }

  private static Stream<AnnotationNode> annotations(List<AnnotationNode> orNull) {
    return orNull == null ? Stream.empty() : orNull.stream();
  }

  private static Stream<String> supertypes(ClassNode type) {
    return Stream.concat(Stream.of(type.superName), type.interfaces.stream());
  }

  private static String symbol(ClassNode type, String name, String descriptor) {
    return type.name + "#" + name + ":" + descriptor;
  }
}
