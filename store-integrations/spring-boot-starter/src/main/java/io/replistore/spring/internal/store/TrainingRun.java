package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.SpringProperties;

/**
 * Spring's training run for a class-data archive or AOT cache, which creates all beans and halts.
 * It usually runs while an image is built. A member opened there would join the cluster, or leave
 * its identity in the image for every instance to inherit.
 */
public final class TrainingRun {
  private static final Log log = Slf4jLog.of(TrainingRun.class);
  private static final Pattern RECORDING =
      Pattern.compile(
          "-XX:(ArchiveClassesAtExit=.+|DumpLoadedClassList=.+|AOTCacheOutput=.+|AOTMode=record)");

  /** Below the ephemeral range, where outgoing connections take no ports. */
  private static final int FIRST_PORT = 32_000;

  private static final int LAST_PORT = 32_767;

  private TrainingRun() {}

  /**
   * Whether a temporary store replaces the configured one. The Spring property alone is not enough,
   * because migration jobs use it too, and their writes must last. An existing member is kept,
   * because beans may need its data.
   */
  static boolean replacesStore(Settings settings) {
    return settings.mode() != StoreKind.MEMORY
        && "onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"))
        && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(RECORDING.asMatchPredicate())
        && isUnused(settings.find(ConnectionOptions.DATA_DIRECTORY).orElse(null));
  }

  public static boolean isUnused(@Nullable Path directory) {
    if (directory == null || !Files.isDirectory(directory)) {
      return true;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.allMatch(file -> file.endsWith("lost+found"));
    } catch (IOException e) {
      return false; // Opening the member reports the cause.
    }
  }

  /** A cluster of one on disk, so that the archive gets the classes of Raft and RocksDB. */
  static ReplicatedStore openStore() {
    try {
      Path directory = Files.createTempDirectory("replistore-training");
      log.warn(
          "training run: using a temporary store instead of the configured member; its writes are"
              + " not kept directory={}",
          directory);
      return openOnFreePort(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a temporary store for the training run", e);
    }
  }

  /** The member binds each candidate itself, because a port that was only checked can be taken. */
  private static ReplicatedStore openOnFreePort(Path directory) {
    for (int port = FIRST_PORT; ; port++) {
      try {
        return RaftStore.open(
            RaftStoreConfig.builder()
                .clusterName("training")
                .self("training", "127.0.0.1:" + port)
                .dataDirectory(directory.resolve(Integer.toString(port)))
                .build());
      } catch (AddressInUseException e) {
        if (port == LAST_PORT) {
          throw e;
        }
      }
    }
  }
}
