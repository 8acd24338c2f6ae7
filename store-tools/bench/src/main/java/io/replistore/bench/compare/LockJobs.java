package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.replistore.api.ReplicatedStore;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import java.time.Duration;

/**
 * Short jobs that take their endpoints as arguments, acquire a lock, print a line, and release the
 * lock. Each is a class of its own, so that it loads only its client.
 */
final class LockJobs {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private LockJobs() {}

  static final class WithRemoteStore {
    private WithRemoteStore() {}

    public static void main(String[] args) {
      try (ReplicatedStore store =
              RemoteStore.open(RemoteStoreConfig.builder().endpoints(args).build());
          var held = store.coordination().lock("job").lock(TIMEOUT)) {
        System.out.println("locked");
      }
    }
  }

  static final class WithJetcd {
    private WithJetcd() {}

    public static void main(String[] args) throws Exception {
      try (io.etcd.jetcd.Client client = io.etcd.jetcd.Client.builder().endpoints(args).build()) {
        long seconds = TIMEOUT.toSeconds();
        long lease = client.getLeaseClient().grant(seconds).get(seconds, SECONDS).getID();
        client.getLockClient().lock(ByteSequence.from("job", UTF_8), lease).get(seconds, SECONDS);
        System.out.println("locked");
        client.getLeaseClient().revoke(lease).get(seconds, SECONDS);
      }
      System.exit(0); // jetcd leaves threads running
    }
  }
}
