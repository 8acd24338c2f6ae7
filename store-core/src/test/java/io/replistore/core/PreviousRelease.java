package io.replistore.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.error.StorageException;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;

/** Leaves in a data directory what release 0.4.0 would. */
public final class PreviousRelease {
  private PreviousRelease() {}

  /**
   * Release 0.8.0 bootstraps a cluster in format 4 from such directories, and so does a member with
   * that minimum version.
   */
  public static void create(Path directory, String member) {
    String lines = "format=1\ncluster=any\nmember=" + member + "\nterm=0\nindex=0\n";
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(UTF_8));
    String identity = lines + "checksum=crc32c:%08x:%s\n".formatted(crc.getValue(), lines.length());
    try {
      DurableFiles.createDirectories(directory);
      DurableFiles.replace(directory.resolve("IDENTITY"), identity.getBytes(UTF_8));
    } catch (IOException e) {
      throw new StorageException("cannot create " + directory, e);
    }
  }

  /** {@code store} with a rollback window until it is finalized. This release never opens one. */
  public static ReplicatedStore withRollbackWindow(ReplicatedStore store) {
    AtomicReference<RollbackWindow> window =
        new AtomicReference<>(new RollbackWindow("0.4.0", Optional.empty(), List.of(), List.of()));
    Cluster cluster =
        Proxies.of(
            Cluster.class,
            store.cluster(),
            (method, args) ->
                switch (method.getName()) {
                  case "rollbackWindow" -> Optional.ofNullable(window.get());
                  case "finalizeUpgrade" -> window.getAndSet(null);
                  default -> Proxies.call(store.cluster(), method, args);
                });
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            method.getName().equals("cluster") ? cluster : Proxies.call(store, method, args));
  }

  public static void open(Path directory) {
    try {
      DurableFiles.deleteTree(directory.resolve("staging"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
