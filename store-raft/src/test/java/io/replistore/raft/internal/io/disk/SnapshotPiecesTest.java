package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.storage.io.FileReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.io.LocalDirReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ByteBufferCollector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the files of a snapshot are read to be sent. */
class SnapshotPiecesTest {
  private static final String FILE = "file";

  private final byte[] content = new byte[2500];
  @TempDir Path directory;

  @BeforeEach
  void write() throws IOException {
    new Random(1).nextBytes(content);
    Files.write(directory.resolve(FILE), content);
  }

  private void assertPiece(int offset, int length, int response) throws Exception {
    ByteBufferCollector piece = ByteBufferCollector.allocate();
    assertThat(new LocalDirReader(directory.toString()).readFile(piece, FILE, offset, 1000))
        .isEqualTo(response);
    ByteBuffer read = piece.getBuffer();
    assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(content, offset, length));
    // Allocated once, because each growth would copy the whole buffer.
    assertThat(read.capacity()).isEqualTo(length);
  }

  @Test
  void readFile_reportsWhichPieceIsTheLast() throws Exception {
    assertPiece(0, 1000, 1000);
    assertPiece(1499, 1000, 1000);
    assertPiece(1500, 1000, FileReader.EOF);
    assertPiece(2000, 500, FileReader.EOF);
    assertPiece(2500, 0, FileReader.EOF);
  }
}
