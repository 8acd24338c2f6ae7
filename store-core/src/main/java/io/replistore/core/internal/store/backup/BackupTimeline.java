package io.replistore.core.internal.store.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files whose timestamps are plausible. Time does not decrease while revisions increase,
 * so these are the longest such subsequence; the other files were written under a wrong clock.
 */
final class BackupTimeline {
  private BackupTimeline() {}

  private record Run(ArchiveFile last, @Nullable Run before) {}

  /** The plausible files among the {@code eligible} ones. Both lists are sorted newest first. */
  static List<ArchiveFile> of(List<ArchiveFile> files, Predicate<ArchiveFile> eligible) {
    List<Run> runs = new ArrayList<>(); // For each length, the run that ends earliest.
    for (int i = files.size() - 1; i >= 0; i--) {
      ArchiveFile file = files.get(i);
      if (eligible.test(file)) {
        extend(runs, file);
      }
    }
    List<ArchiveFile> plausible = new ArrayList<>();
    Run longest = runs.isEmpty() ? null : runs.getLast();
    for (Run run = longest; run != null; run = run.before()) {
      plausible.add(run.last());
    }
    return plausible;
  }

  private static void extend(List<Run> runs, ArchiveFile file) {
    int length = runs.size();
    while (length > 0 && runs.get(length - 1).last().time().isAfter(file.time())) {
      length--;
    }
    Run run = new Run(file, length == 0 ? null : runs.get(length - 1));
    if (length == runs.size()) {
      runs.add(run);
    } else {
      runs.set(length, run);
    }
  }
}
