package io.replistore.bench.compare;

import java.nio.file.Path;
import java.util.List;

/** A cluster's maintenance operations. Each blocks until it is complete, and throws if it fails. */
interface Maintained {
  /** The system property with the number of puts between Raft snapshots, if not the default. */
  String SNAPSHOT_PUTS = "bench.snapshotPuts";

  /** The current revision. */
  long revision() throws Exception;

  /** The log index of one member's latest Raft snapshot, or 0. */
  long snapshotIndex() throws Exception;

  /** Compacts, and waits until the history has been removed from storage. */
  void compact(long revision) throws Exception;

  /** Whether a read at this revision is rejected because it has been compacted. */
  boolean isCompacted(long revision) throws Exception;

  /** The hashes of all members at this revision, computed concurrently. */
  List<Long> hashes(long revision) throws Exception;

  /** Writes a full backup, and returns whether it is large enough to hold data of this shape. */
  boolean backup(Path file, Shape shape) throws Exception;
}
