import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Fails if a jar has a class outside our packages, which could conflict with an application's own
 * copy: {@code CheckRelocation JAR}.
 */
public final class CheckRelocation {
  private CheckRelocation() {}

  public static void main(String[] arguments) throws IOException {
    try (ZipFile jar = new ZipFile(arguments[0])) {
      List<String> foreign =
          jar.stream()
              .map(ZipEntry::getName)
              .filter(name -> name.endsWith(".class") && !name.startsWith("io/replistore/"))
              .toList();
      if (!foreign.isEmpty()) {
        throw new IllegalStateException(
            "%s has %d classes outside io.replistore, such as %s; relocate or exclude them"
                .formatted(jar.getName(), foreign.size(), foreign.get(0)));
      }
    }
  }
}
