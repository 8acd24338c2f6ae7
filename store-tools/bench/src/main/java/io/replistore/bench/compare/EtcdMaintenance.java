package io.replistore.bench.compare;

import static io.replistore.bench.compare.EtcdClient.await;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Maintenance;
import io.etcd.jetcd.maintenance.HashKVResponse;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Maintenance of etcd, through jetcd. */
record EtcdMaintenance(io.etcd.jetcd.Client client, EtcdServers servers) implements Maintained {
  private static final ByteSequence ANY_KEY = ByteSequence.from(new byte[1]);

  @Override
  public long revision() throws Exception {
    return await(client.getKVClient().get(ANY_KEY)).getHeader().getRevision();
  }

  @Override
  public long snapshotIndex() throws IOException {
    return servers.snapshotIndex();
  }

  @Override
  public void compact(long revision) throws Exception {
    CompactOption physically = CompactOption.builder().withCompactPhysical(true).build();
    await(client.getKVClient().compact(revision, physically));
  }

  @Override
  public boolean isCompacted(long revision) throws Exception {
    try {
      await(client.getKVClient().get(ANY_KEY, GetOption.builder().withRevision(revision).build()));
      return false;
    } catch (ExecutionException e) {
      if (String.valueOf(e.getMessage()).contains("has been compacted")) {
        return true;
      }
      throw e;
    }
  }

  @Override
  public List<Long> hashes(long revision) throws Exception {
    Maintenance maintenance = client.getMaintenanceClient();
    List<CompletableFuture<HashKVResponse>> responses = new ArrayList<>();
    for (String endpoint : servers.endpoints()) {
      // A member rejects a revision that it has not applied yet.
      while (await(maintenance.statusMember(endpoint)).getHeader().getRevision() < revision) {
        Thread.sleep(10);
      }
      responses.add(maintenance.hashKV(endpoint, revision));
    }
    List<Long> hashes = new ArrayList<>();
    for (CompletableFuture<HashKVResponse> response : responses) {
      hashes.add((long) await(response).getHash());
    }
    return hashes;
  }

  @Override
  public boolean backup(Path file, Shape shape) throws Exception {
    try (OutputStream out = Files.newOutputStream(file)) {
      await(client.getMaintenanceClient().snapshot(out));
    }
    return Files.size(file) >= (long) shape.keys() * shape.valueBytes();
  }
}
