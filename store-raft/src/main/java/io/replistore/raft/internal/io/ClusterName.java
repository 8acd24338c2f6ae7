package io.replistore.raft.internal.io;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Discovers the cluster name for a member that is configured without one. */
public final class ClusterName {
  private ClusterName() {}

  /**
   * Looks up the name of a member's cluster, regardless of the name in {@code config}. For programs
   * that are configured with peer addresses, but not always with the cluster name: pass the result
   * to {@link RaftStoreConfig.Builder#clusterName}. The member must not be open.
   *
   * <p>If the member has been in a cluster, the name is read from its data directory. Otherwise
   * this queries the members in {@link RaftStoreConfig.Builder#peers} or {@link
   * RaftStoreConfig.Builder#join}, and waits for a few seconds if a machine does not respond at
   * all.
   *
   * @return empty if the member has not been in a cluster yet, and no other member reports the name
   * @throws InvalidConfigException if the data directory or the certificates cannot be used, if the
   *     address to listen on cannot be resolved or does not belong to this machine, or if other
   *     members report different names
   * @throws io.replistore.api.error.UnsupportedFormatException if a newer release has written the
   *     data directory
   * @throws io.replistore.api.error.AddressInUseException if the address of this member is in use
   * @throws io.replistore.api.error.CorruptionException if the data directory is damaged
   */
  public static Optional<String> find(RaftStoreConfig config) {
    return DirectoryDisk.clusterOf(config.dataDirectory())
        .or(() -> {
          List<String> others = others(config);
          return others.isEmpty() ? Optional.empty() : query(config, others);
        });
  }

  /**
   * Includes the initial members, because this member may be one of them that has lost its disk.
   */
  private static List<String> others(RaftStoreConfig config) {
    return Stream.of(config.peers(), config.contacts())
        .flatMap(members -> members.entrySet().stream())
        .filter(member -> !member.getKey().equals(config.self()))
        .map(Map.Entry::getValue)
        .filter(address -> !address.isEmpty())
        .toList();
  }

  private static Optional<String> query(RaftStoreConfig config, List<String> others) {
    LocalMember local =
        new LocalMember(
            "", config.self().name(), config.selfAddress(), config.bindHost(), config.bindPort());
    try (NetworkPort port =
        MemberEnvironment.real(config).network().open(local, from -> new NameQuery())) {
      List<NameQuery> queries = others.stream().map(address -> query(port, address)).toList();
      List<String> names =
          queries.stream()
              .map(query -> query.response.join())
              .flatMap(Optional::stream)
              .distinct()
              .toList();
      if (names.size() > 1) {
        // A member that has not joined a cluster yet responds with its configured name.
        throw new InvalidConfigException(
            "clusterName", String.join(", ", names), "must be the same on all reachable members");
      }
      return names.stream().findFirst();
    }
  }

  private static NameQuery query(NetworkPort port, String address) {
    NameQuery query = new NameQuery();
    port.connect(new RemoteMember(address, ""), query);
    return query;
  }

  /** A connection that the peer rejects; the rejection contains the cluster name. */
  private static final class NameQuery implements ConnectionListener {
    final CompletableFuture<Optional<String>> response = new CompletableFuture<>();

    @Override
    public void onOpen(Connection connection) {
      connection.close("cluster name lookup finished");
    }

    @Override
    public void onFrame(Frame frame) {}

    @Override
    public void onRejected(HandshakeRejection rejection) {
      response.complete(rejection.cluster());
    }

    @Override
    public void onClosed(String reason) {
      response.complete(Optional.empty());
    }
  }
}
