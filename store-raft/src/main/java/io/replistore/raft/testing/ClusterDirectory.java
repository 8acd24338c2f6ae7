package io.replistore.raft.testing;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;
import java.util.UUID;

/**
 * The name and the directory of a test cluster. Clusters that are open in one JVM at the same time
 * have different names. A cluster on disk keeps its name when it is opened again, because its
 * members check it.
 */
final class ClusterDirectory implements AutoCloseable {
  private static final Log log = Slf4jLog.of(ClusterDirectory.class);
  private static final String PREFIX = "test-";

  /**
   * The numbers of open in-memory clusters, which are part of their names. They are reused, because
   * the Raft implementation never frees some of the memory that it keeps for each name.
   */
  private static final BitSet NUMBERS = new BitSet();

  private final String name;
  private final Path root;
  private int number;

  private ClusterDirectory(String name, Path root, int number) {
    this.name = name;
    this.root = root;
    this.number = number;
  }

  static ClusterDirectory open(Optional<Path> directory, int size) {
    try {
      return directory.isPresent() ? onDisk(directory.get(), size) : temporary();
    } catch (IOException e) {
      throw new StorageException("the directory of a test cluster cannot be used", e);
    }
  }

  private static ClusterDirectory temporary() throws IOException {
    int number;
    synchronized (NUMBERS) {
      number = NUMBERS.nextClearBit(1);
      NUMBERS.set(number);
    }
    return new ClusterDirectory(
        PREFIX + number, Files.createTempDirectory("replistore-test-cluster-"), number);
  }

  /** Opens a cluster on disk, whose name and size are stored in a file of its directory. */
  private static ClusterDirectory onDisk(Path root, int size) throws IOException {
    PrivateFiles.createDataDirectory(root);
    Path file = root.resolve("CLUSTER");
    if (!Files.exists(file)) {
      String drawn = UUID.randomUUID().toString().substring(0, 8);
      Files.writeString(PrivateFiles.createFile(file), PREFIX + drawn + " " + size);
    }
    String[] found = Files.readString(file).split(" ", 2);
    if (found.length < 2 || !found[1].equals(Integer.toString(size))) {
      throw new InvalidConfigException(
          "size", Integer.toString(size), "differs from the size of the cluster in the directory");
    }
    return new ClusterDirectory(found[0], root, 0);
  }

  String name() {
    return name;
  }

  /** The directory of one member. */
  Path directory(String member) {
    return root.resolve(member);
  }

  /** The address of one member. It only identifies the member; no port is opened. */
  String address(String member) {
    return member + "." + name + ":1";
  }

  @Override
  public void close() {
    if (number == 0) {
      return;
    }
    try {
      DurableFiles.deleteTree(root);
    } catch (IOException e) {
      log.warn("cannot remove the directory of a test cluster path={}", root, e);
    }
    synchronized (NUMBERS) {
      NUMBERS.clear(number);
      number = 0;
    }
  }
}
