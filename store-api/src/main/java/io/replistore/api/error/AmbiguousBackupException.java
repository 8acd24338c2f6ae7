package io.replistore.api.error;

import static java.util.stream.Collectors.joining;

import io.replistore.api.backup.ArchivedCluster;
import java.util.List;

/**
 * A backup target holds the backups of several clusters with the same name, and none is the
 * successor of all others. Typically, an empty cluster was bootstrapped after a total loss. Nothing
 * was changed. Choose one of the {@link #clusters()} with {@code BackupArchive.clusterId}.
 */
public final class AmbiguousBackupException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient List<ArchivedCluster> clusters;

  /** Reports that all of {@code clusters} are named {@code name}. */
  public AmbiguousBackupException(String name, List<ArchivedCluster> clusters) {
    super(
        "the target has backups of %s clusters named \"%s\"; choose one by its cluster ID: %s"
            .formatted(
                clusters.size(),
                name,
                clusters.stream().map(one -> "[" + one + "]").collect(joining(", "))));
    this.clusters = List.copyOf(clusters);
  }

  /** Returns the clusters to choose from, the most recently backed up first. */
  public List<ArchivedCluster> clusters() {
    return clusters;
  }
}
