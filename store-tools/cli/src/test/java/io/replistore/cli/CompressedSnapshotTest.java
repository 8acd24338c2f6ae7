package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.StoreLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressedSnapshotTest {
  @TempDir Path root;

  private byte[] snapshot() throws IOException {
    try (InputStream in =
        new GZIPInputStream(getClass().getResourceAsStream("/etcd/snapshot-3.5.db.gz"))) {
      return in.readAllBytes();
    }
  }

  private static byte[] zip(byte[]... files) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(packed)) {
      for (int i = 0; i < files.length; i++) {
        out.putNextEntry(new ZipEntry("on-demand-" + i));
        out.write(files[i]);
      }
    }
    return packed.toByteArray();
  }

  private static byte[] compress(String format, byte[] content) throws IOException {
    if (format.equals("zip")) {
      return zip(content);
    }
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(content);
    }
    return packed.toByteArray();
  }

  private void assertInvalid(byte[] content, String reason) throws IOException {
    CommandRun run = CommandRun.of("verify", Files.write(root.resolve("invalid"), content));
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.errors()).contains(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "zip"})
  void compressedSnapshot_isReadLikeThePlainOne(String format) throws IOException {
    Path plain = Files.write(root.resolve("plain"), snapshot());
    Path packed = Files.write(root.resolve("packed"), compress(format, snapshot()));

    assertThat(CommandRun.of("verify", packed).out()).contains("valid etcd snapshot, 23 keys");
    assertThat(CommandRun.of("inspect", packed, "/app/a").out()).isEqualTo("/app/a\t2\n");
    EtcdImport.forRestore(plain, root.resolve("expected"), StoreLimits.DEFAULT);
    EtcdImport.forRestore(packed, root.resolve("actual"), StoreLimits.DEFAULT);
    assertThat(root.resolve("actual")).hasSameBinaryContentAs(root.resolve("expected"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "zip"})
  void truncatedArchive_orOtherContent_isInvalid(String format) throws IOException {
    byte[] packed = compress(format, snapshot());
    assertInvalid(Arrays.copyOf(packed, packed.length / 2), "cannot be unpacked");
    assertInvalid(compress(format, new byte[100]), "its content is not an etcd snapshot");
  }

  @Test
  void zip_withAWrongCrc_isInvalid() throws IOException {
    byte[] packed = zip(snapshot());
    // The CRC is 30 bytes before the name in the directory, which a trailer of 22 bytes follows.
    packed[packed.length - 22 - "on-demand-0".length() - 30] ^= 1;
    assertInvalid(packed, "its CRC does not match");
  }

  @Test
  void zip_ofSeveralFiles_isInvalid() throws IOException {
    assertInvalid(zip(snapshot(), snapshot()), "zip archive of 2 files");
  }
}
