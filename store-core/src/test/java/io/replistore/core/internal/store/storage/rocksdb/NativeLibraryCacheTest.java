package io.replistore.core.internal.store.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryCacheTest {
  private static final String NAME = "library.so";

  @TempDir Path temp;

  private URL library(String content) throws IOException {
    Path jar = Files.createTempFile(temp, "library", ".jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(NAME));
      out.write(content.getBytes(UTF_8));
    }
    return URI.create("jar:" + jar.toUri() + "!/" + NAME).toURL();
  }

  private Path cached(URL library) throws IOException {
    Path scratch = Files.createTempDirectory(temp, "scratch");
    return NativeLibraryCache.directoryWith(library, NAME, scratch).resolve(NAME);
  }

  private Path directoryOfUser() throws IOException {
    return cached(library("code")).getParent().getParent();
  }

  private void assertRejected() {
    assertThatIOException()
        .isThrownBy(() -> cached(library("code")))
        .withMessageContaining("not a private directory");
  }

  @Test
  void directoryWith_sameContent_reusesTheFile() throws IOException {
    Path file = Files.setLastModifiedTime(cached(library("code")), FileTime.fromMillis(0));

    assertThat(cached(library("code"))).isEqualTo(file).hasContent("code");
    assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();
  }

  @Test
  void directoryWith_anotherVersion_keepsBoth() throws IOException {
    Path first = cached(library("one"));

    assertThat(cached(library("two"))).hasContent("two");
    assertThat(first).hasContent("one");
  }

  @Test
  void directoryWith_truncatedOrAlteredFile_replacesIt() throws IOException {
    URL library = library("code");
    for (String damaged : new String[] {"", "co", "cone"}) {
      Files.writeString(cached(library), damaged);

      assertThat(cached(library)).hasContent("code");
    }
  }

  @Test
  void directoryWith_concurrentCalls_eachSeesTheWholeFile() throws Exception {
    String content = "code".repeat(100_000);
    URL library = library(content);
    Callable<Boolean> start = () -> Files.readString(cached(library)).equals(content);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Boolean> isWhole : threads.invokeAll(Collections.nCopies(8, start))) {
        assertThat(isWhole.get()).isTrue();
      }
    } finally {
      threads.shutdown();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void directoryWith_directoryWritableByOthers_isRejected() throws IOException {
    Files.setPosixFilePermissions(directoryOfUser(), PosixFilePermissions.fromString("rwxrwx---"));

    assertRejected();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void directoryWith_directoryIsALink_isRejected() throws IOException {
    Path directory = directoryOfUser();
    Files.createSymbolicLink(directory, Files.move(directory, temp.resolve("elsewhere")));

    assertRejected();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void directoryWith_directoryOfAnotherUser_isRejected() throws IOException {
    Path directory = directoryOfUser();
    try {
      Files.setAttribute(directory, "unix:uid", 54_321);
    } catch (IOException e) {
      abort("only root can change the owner");
    }

    assertRejected();
  }
}
