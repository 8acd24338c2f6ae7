package io.replistore.examples.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check at the end of the demo must detect wrong data. */
class FinalCheckTest {
  private static final String WRITE = Writer.PREFIX + "000001";
  private static final Bytes CONTENT = Bytes.utf8("content");

  private final ReplicatedStore store = InMemoryStore.create();
  private final FinalCheck check = new FinalCheck(store, Revision.ZERO);
  private ImportedFile file;

  @BeforeEach
  void writeFile(@TempDir Path folder) throws IOException {
    Path path = Files.writeString(folder.resolve("file"), CONTENT.utf8());
    file = ImportedFile.of(new SourceFile(Bytes.utf8("/files/file"), path), CONTENT);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void compareFiles_sameBytes_counts() {
    store.kv().put(file.key(), CONTENT);

    check.compareFiles("/files/", List.of(file));

    assertThat(check.files()).isEqualTo(1);
    assertThat(check.bytes()).isEqualTo(CONTENT.length());
    assertThat(check.changedOnDisk()).isZero();
  }

  @Test
  void compareFiles_changedOnDiskAfterImport_isReportedSeparately() throws IOException {
    store.kv().put(file.key(), CONTENT);
    Files.writeString(file.path(), "changed");

    check.compareFiles("/files/", List.of(file));

    assertThat(check.changedOnDisk()).isEqualTo(1);
  }

  @Test
  void compareFiles_missingDifferentOrUnknown_fails() {
    assertCheckFails(() -> check.compareFiles("/files/", List.of(file)));

    store.kv().put(file.key(), Bytes.utf8("c0ntent"));
    assertCheckFails(() -> check.compareFiles("/files/", List.of(file)));
    assertCheckFails(() -> check.compareFiles("/files/", List.of()));
  }

  @Test
  void compareWrites_acknowledgedWriteIsMissing_fails() {
    check.compareWrites(Map.of(WRITE, Fate.REFUSED));
    check.compareWrites(Map.of(WRITE, Fate.INDETERMINATE));

    assertCheckFails(() -> check.compareWrites(Map.of(WRITE, Fate.ACKNOWLEDGED)));
  }

  @Test
  void compareWrites_rejectedWriteIsPresentOrValueDiffers_fails() {
    store.kv().put(WRITE, Writer.valueOf(WRITE));
    check.compareWrites(Map.of(WRITE, Fate.ACKNOWLEDGED));
    check.compareWrites(Map.of(WRITE, Fate.INDETERMINATE));

    assertCheckFails(() -> check.compareWrites(Map.of(WRITE, Fate.REFUSED)));
    assertCheckFails(() -> check.compareWrites(Map.of()));

    store.kv().put(WRITE, "another");
    assertCheckFails(() -> check.compareWrites(Map.of(WRITE, Fate.ACKNOWLEDGED)));
  }

  private static void assertCheckFails(Runnable check) {
    assertThatThrownBy(check::run).isInstanceOf(NotSoException.class);
  }
}
