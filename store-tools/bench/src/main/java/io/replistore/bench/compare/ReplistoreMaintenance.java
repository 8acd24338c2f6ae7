package io.replistore.bench.compare;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.kv.CompactOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Maintenance through the member in this process; {@code others} run {@link Replistore#main}. */
record ReplistoreMaintenance(ReplicatedStore store, Collection<ChildProcess> others)
    implements Maintained {
  @Override
  public long revision() {
    return store.status().revision().value();
  }

  @Override
  public long snapshotIndex() {
    return store.metrics().snapshots().lastIndex();
  }

  @Override
  public void compact(long revision) {
    store.kv().compact(Revision.of(revision), CompactOptions::physically);
  }

  @Override
  public boolean isCompacted(long revision) {
    try {
      store.maintenance().hash(Revision.of(revision));
      return false;
    } catch (CompactedException e) {
      return true;
    }
  }

  @Override
  public List<Long> hashes(long revision) throws IOException {
    for (ChildProcess other : others) {
      other.send(Replistore.HASH + revision);
    }
    List<Long> hashes = new ArrayList<>(List.of(Replistore.hash(store, revision)));
    for (ChildProcess other : others) {
      hashes.add(Long.parseLong(other.receive()));
    }
    return hashes;
  }

  @Override
  public boolean backup(Path file, Shape shape) {
    return store.maintenance().backup(file).summary().keys() >= shape.keys();
  }
}
