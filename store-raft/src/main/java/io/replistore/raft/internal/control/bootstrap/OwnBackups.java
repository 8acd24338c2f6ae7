package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.StoreException;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.store.backup.BackupName;
import io.replistore.core.time.Ticker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member from bootstrapping an empty cluster until the targets of its scheduled backups are
 * known to have no backup with the cluster's name. Such a backup shows that a cluster existed, but
 * only an operator knows whether its data is wanted. Not thread-safe.
 */
public final class OwnBackups {
  private static final ScopedValue<Optional<Path>> CONFIGURED = ScopedValue.newInstance();

  static final Duration RETRY = Duration.ofSeconds(2);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String LISTING = "is listing the target of its scheduled backups";
  private static final String UNREADABLE =
      "cannot list the target of its scheduled backups, which may hold this cluster's data: make the target readable; ";

  private final String cluster;
  private final Supplier<List<BackupTarget>> targets;
  private final ExecutorService threads;
  private final Ticker ticker;

  /** Never listed again, because the other initial members may bootstrap on the strength of it. */
  private final List<BackupTarget> clear = new ArrayList<>();

  private @Nullable Listing listing;
  private String finding = LISTING;
  private long dueNanos;

  private record Listing(
      List<BackupTarget> targets, Future<Optional<String>> finding, long beganNanos) {}

  /** {@code threads} list the targets, which may hang. */
  OwnBackups(
      String cluster,
      Supplier<List<BackupTarget>> targets,
      ExecutorService threads,
      Ticker ticker) {
    this.cluster = cluster;
    this.targets = targets;
    this.threads = threads;
    this.ticker = ticker;
    this.dueNanos = ticker.nanos();
  }

  /**
   * Runs {@code open} for a member whose backups will be scheduled to {@code directory}. It might
   * otherwise bootstrap before they are.
   */
  public static <T> T whileOpening(Optional<Path> directory, Supplier<T> open) {
    return ScopedValue.where(CONFIGURED, directory).call(open::get);
  }

  /** The target of the member that this thread is opening. */
  public static Optional<BackupTarget> configured() {
    return CONFIGURED.orElse(Optional.empty()).map(BackupFolder::new);
  }

  /**
   * Why the member must not bootstrap an empty cluster, as a predicate of a sentence about it. Each
   * call continues the search, and waits up to {@code patience} for a target.
   */
  Optional<String> obstacle(Duration patience) {
    while (true) {
      List<BackupTarget> open = targets.get().stream().filter(one -> !clear.contains(one)).toList();
      if (open.isEmpty()) {
        return Optional.empty();
      }
      if (listing == null && ticker.nanos() - dueNanos >= 0) {
        listing = new Listing(open, threads.submit(() -> search(open)), ticker.nanos());
      }
      if (listing == null || !isClear(listing, patience)) {
        return Optional.of(finding);
      }
    }
  }

  private boolean isClear(Listing running, Duration patience) {
    Optional<String> found;
    try {
      found = running.finding().get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      if (ticker.nanos() - running.beganNanos() < TIMEOUT.toNanos()) {
        return false;
      }
      running.finding().cancel(true);
      found = Optional.of(UNREADABLE + "no response within " + TIMEOUT.toSeconds() + " s");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException e) {
      found =
          Optional.of(
              UNREADABLE + StoreException.describe(e.getCause() == null ? e : e.getCause()));
    }
    listing = null;
    finding = found.orElse(LISTING);
    if (found.isPresent()) {
      dueNanos = ticker.nanos() + RETRY.toNanos();
    } else {
      clear.addAll(running.targets());
    }
    return found.isEmpty();
  }

  private Optional<String> search(List<BackupTarget> open) throws IOException {
    for (BackupTarget target : open) {
      List<BackupName> files = BackupName.of(cluster, target.list());
      if (!files.isEmpty()) {
        return Optional.of(
            "does not bootstrap an empty cluster beside its backup "
                + files.getFirst().text()
                + (target instanceof BackupFolder folder ? " in " + folder.directory() : "")
                + ": to restore it, restart all initial members with replistore.restore-from (restoreFrom);"
                + " to start empty, move this cluster's backups away; if they belong to another cluster"
                + " with this name, choose another target");
      }
    }
    return Optional.empty();
  }

  /** Forgets all results, and interrupts a listing. */
  void reset() {
    if (listing != null) {
      listing.finding().cancel(true);
    }
    listing = null;
    finding = LISTING;
    clear.clear();
  }
}
