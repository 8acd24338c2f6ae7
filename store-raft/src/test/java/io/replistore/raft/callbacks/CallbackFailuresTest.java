package io.replistore.raft.callbacks;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Lets every callback of the public API fail in every way. A new callback needs a row. */
class CallbackFailuresTest {
  private static final Pattern PUBLIC_CLASS_FILE =
      Pattern.compile(
          "(?!.*(/test-classes/|/test/|-testkit|/internal/))"
              + ".*/io/replistore/(api/.*|core/|core/testing/|raft/|raft/testing/)[^/]*\\.class");

  /** Parameters that the store or the JDK implements. */
  private static final Set<String> NO_CALLBACKS =
      Set.of(
          "ByteBuffer",
          "Claim",
          "ConfigValues",
          "Content",
          "HeldPartition",
          "JobRun",
          "KeySpace",
          "Leadership",
          "StmContext",
          "Watcher",
          "ZoneId",
          // The store's own clock: a store cannot outlive a failure of its time.
          "Ticker");

  @TempDir Path directory;

  private List<Row> rows() {
    return Stream.of(
            ListenerRows.all(), FunctionRows.all(), WorkRows.all(), MemberRows.all(directory))
        .flatMap(List::stream)
        .toList();
  }

  @TestFactory
  Stream<DynamicTest> callbackFails() {
    return rows().stream().flatMap(CallbackFailuresTest::testsOf);
  }

  @TestFactory
  @NeedsSockets
  Stream<DynamicTest> callbackOfAServiceFails() {
    return testsOf(MemberRows.withSocket(directory));
  }

  private static Stream<DynamicTest> testsOf(Row row) {
    return Stream.of(Fault.Kind.values())
        .map(kind -> DynamicTest.dynamicTest(row.callbacks() + " " + kind, () -> check(row, kind)));
  }

  private static void check(Row row, Fault.Kind kind) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      row.check().run(store, new Fault(kind));

      store.kv().put("/afterwards", "works");
    } catch (Throwable e) { // Reports name a dynamic test only by its number.
      throw new AssertionError(row.callbacks() + " " + kind + ": " + e, e);
    } finally {
      Thread.interrupted();
    }
  }

  @Test
  void everyCallback_hasARow() {
    Set<String> callbacks = new TreeSet<>();
    new ClassFileImporter()
            .withImportOption(location -> location.matches(PUBLIC_CLASS_FILE))
            .importPackages("io.replistore")
            .stream()
            .map(JavaClass::reflect)
            .filter(type -> Modifier.isPublic(type.getModifiers()))
            .flatMap(type ->
                Stream.<Executable>concat(
                    Stream.of(type.getDeclaredMethods()), Stream.of(type.getConstructors())))
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
            .forEach(method ->
                Stream.of(method.getParameterTypes())
                    .filter(CallbackFailuresTest::isCallback)
                    .forEach(type -> callbacks.add(nameOf(type, method))));

    Stream<Row> rows = Stream.concat(rows().stream(), Stream.of(MemberRows.withSocket(directory)));
    assertThat(rows.flatMap(row -> row.callbacks().stream()).distinct())
        .containsExactlyInAnyOrderElementsOf(callbacks);
  }

  private static boolean isCallback(Class<?> type) {
    return Modifier.isAbstract(type.getModifiers())
        && !Modifier.isFinal(type.getModifiers()) // primitives and arrays
        && !type.isSealed()
        && !Iterable.class.isAssignableFrom(type)
        && !Map.class.isAssignableFrom(type)
        && !NO_CALLBACKS.contains(type.getSimpleName());
  }

  /** A type of the JDK, such as {@code Function}, is a different callback in each method. */
  private static String nameOf(Class<?> type, Executable method) {
    if (type == UnaryOperator.class) {
      return "options";
    }
    return type.getName().startsWith("io.replistore.")
        ? type.getSimpleName()
        : method.getDeclaringClass().getSimpleName()
            + "."
            + (method instanceof Method ? method.getName() : "new");
  }
}
