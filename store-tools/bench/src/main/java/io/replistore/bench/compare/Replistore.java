package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens Replistore clusters. As a program, runs one member and responds to the commands on stdin,
 * until that closes.
 */
final class Replistore {
  /** The command to write one key. */
  static final String PUT = "put";

  /** The command that returns the index of the leader. */
  static final String LEADER = "leader";

  /** Followed by a revision, the command that returns the member's hash. */
  static final String HASH = "hash ";

  private static final StoreLimits NO_QUOTA = StoreLimits.builder().quotaBytes(0).build();

  /** Leadership transfer attempts; on a busy machine the leader changes often. */
  private static final int ATTEMPTS = 20;

  /** The approximate size in the log of a put of {@link Shape#USUAL}. */
  private static final long PUT_LOG_BYTES = 350;

  private Replistore() {}

  /** The manual's training run for an AOT cache: a cluster in one JVM that writes and restarts. */
  static final class Training {
    private Training() {}

    public static void main(String[] args) {
      Place place = Place.in(Path.of(args[0]));
      String[] members = place.members(3);
      for (int start = 0; start < 2; start++) {
        List<ReplicatedStore> stores =
            Stream.of(members).map(one -> open(place.directory(), false, one, members)).toList();
        for (ReplicatedStore store : stores) {
          store.kv().put("/key", "value");
          store.kv().get("/key");
          store.coordination().lock("lock").lock(Duration.ofMinutes(1)).close();
        }
        stores.forEach(ReplicatedStore::close);
      }
    }
  }

  /**
   * Runs a member.
   *
   * @param args its directory, whether lease reads are enabled, its name and address, and those of
   *     all members
   */
  public static void main(String[] args) throws IOException {
    String[] members = Arrays.copyOfRange(args, 3, args.length);
    try (ReplicatedStore store =
        open(Path.of(args[0]), Boolean.parseBoolean(args[1]), args[2], members)) {
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        System.out.println(response(store, line));
      }
    }
  }

  private static long response(ReplicatedStore store, String command) {
    return switch (command) {
      case PUT -> store.kv().put("/first", "put").revision().value();
      case LEADER -> Long.parseLong(store.cluster().leader().orElseThrow().toString().substring(1));
      default -> hash(store, Long.parseLong(command.substring(HASH.length())));
    };
  }

  static long hash(ReplicatedStore store, long revision) {
    store.kv().get("any"); // waits until this member has applied the revision
    return store.maintenance().hash(Revision.of(revision)).hash();
  }

  /** The arguments of {@link #main} for the member of three with this index. */
  static List<String> arguments(Place place, int index, boolean byLease) {
    String[] members = place.members(3);
    List<String> args =
        new ArrayList<>(
            List.of(place.directory().toString(), Boolean.toString(byLease), members[index]));
    args.addAll(List.of(members));
    return args;
  }

  /** A store in memory. */
  static Client inMemory() {
    ReplicatedStore store = InMemoryStore.create(o -> o.limits(NO_QUOTA));
    return new ReplistoreClient(store, List.of(), Map.of(), store.cluster().self());
  }

  /** A cluster whose members are all in this process; the client is at the leader. */
  static Client inOneProcess(Place place, int size) throws Exception {
    String[] members = place.members(size);
    List<ReplicatedStore> stores = new ArrayList<>();
    for (String member : members) {
      stores.add(open(place.directory(), false, member, members));
    }
    ReplicatedStore first = stores.remove(0);
    return ready(new ReplistoreClient(first, stores, Map.of(), first.cluster().self()));
  }

  /**
   * A cluster of three processes, including this one.
   *
   * @param leader the index of the leader; this process is 0
   * @param byLease whether lease reads are enabled
   */
  static Client inThreeProcesses(Place place, int leader, boolean byLease) throws Exception {
    String[] members = place.members(3);
    Map<MemberId, ChildProcess> children = new HashMap<>();
    for (int i = 1; i < members.length; i++) {
      List<String> args = arguments(place, i, byLease);
      children.put(MemberId.of("m" + i), ChildProcess.java(Replistore.class, args));
    }
    ReplicatedStore store = open(place.directory(), byLease, members[0], members);
    return ready(
        new ReplistoreClient(
            store, List.copyOf(children.values()), children, MemberId.of("m" + leader)));
  }

  /**
   * The member of three with this index; other processes hold the others. Unless {@code gateway} is
   * empty, the member serves clients at that address, and this waits until it is ready.
   */
  static Client member(Place place, int index, String gateway) {
    String[] members = place.members(3);
    RaftStoreConfig.Builder config =
        config(place.directory(), members[index], members).bindPort(place.ports().get(index));
    Optional<TlsConfig> tls =
        Optional.ofNullable(place.tls())
            .map(files -> TlsConfig.pemFiles(files.identity(), files.identity(), files.ca()));
    tls.ifPresent(config::tls);
    ReplistoreClient member =
        new ReplistoreClient(RaftStore.open(config.build()), List.of(), Map.of(), null);
    if (!gateway.isEmpty()) {
      GatewayConfig.Builder served = GatewayConfig.builder().listen(gateway);
      tls.ifPresent(files -> served.tls(new GatewayTls(files::sslContext, true)));
      member.serve(served.build());
    }
    return member;
  }

  private static Client ready(Client client) {
    client.prepare();
    return client;
  }

  private static ReplicatedStore open(
      Path directory, boolean byLease, String member, String[] members) {
    RaftStoreConfig.Builder config = config(directory, member, members);
    return RaftStore.open((byLease ? config.leaderLeaseReads() : config).build());
  }

  private static RaftStoreConfig.Builder config(Path directory, String member, String[] members) {
    String[] nameAndAddress = member.split("=", 2);
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("bench")
            .self(nameAndAddress[0], nameAndAddress[1])
            .peers(members)
            .dataDirectory(directory.resolve(nameAndAddress[0]))
            .limits(NO_QUOTA)
            .requestTimeout(Duration.ofMinutes(1)); // the others may be slow to start
    Integer snapshotPuts = Integer.getInteger(Maintained.SNAPSHOT_PUTS);
    if (snapshotPuts != null) {
      // In bytes, because one log entry holds any number of concurrent puts.
      config.snapshotLogBytes(snapshotPuts * PUT_LOG_BYTES);
    }
    return config;
  }

  /** Transfers leadership to {@code leader}, unless it is the leader already. */
  static void lead(ReplicatedStore store, MemberId leader) {
    for (int attempt = 1; !store.cluster().leader().equals(Optional.of(leader)); attempt++) {
      try {
        store.kv().get("any"); // waits for a leader that can transfer leadership
        store.cluster().transferLeadership(leader);
      } catch (UnavailableException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
