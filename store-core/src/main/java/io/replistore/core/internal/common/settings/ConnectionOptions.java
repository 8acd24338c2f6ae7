package io.replistore.core.internal.common.settings;

import static io.replistore.core.internal.common.settings.Format.DIRECTORY;
import static io.replistore.core.internal.common.settings.Format.INT;
import static io.replistore.core.internal.common.settings.Format.LIST;
import static io.replistore.core.internal.common.settings.Format.TEXT;
import static io.replistore.core.internal.common.settings.StoreKind.CLIENT;
import static io.replistore.core.internal.common.settings.StoreKind.MEMORY;
import static io.replistore.core.internal.common.settings.StoreKind.RAFT;

import io.replistore.core.internal.common.settings.Option.Trait;
import java.nio.file.Path;
import java.util.List;

/**
 * The options for a store's identity, addresses and TLS, which its builder combines by hand. If
 * several of them may have caused an error, the earlier one is reported.
 */
public final class ConnectionOptions {
  static final Declarations ALL = new Declarations(RAFT);

  /** The option in the error about an invalid name, wherever that was given. */
  static final String MEMBER_NAME = "member name";

  public static final Option<String> CLUSTER =
      ALL.add("cluster", TEXT)
          .setBy("clusterName")
          .on(RAFT, CLIENT, MEMORY)
          .means(
              "Name of the cluster, the same for all instances. By default the name of the application.");
  public static final Option<String> MEMBER =
      ALL.add("member", TEXT)
          .setBy("self")
          .reportedAs(MEMBER_NAME)
          .on(RAFT, CLIENT)
          .means(
              "Name of this instance in the cluster. It must stay the same for its directory. With discover, by default the host name. For a client, by default the host name with a random suffix.");
  public static final Option<String> BIND_HOST =
      ALL.add("bind-host", TEXT)
          .means("Host name or address to listen on, if it differs from the advertised one.");
  public static final Option<Integer> BIND_PORT =
      ALL.add("bind-port", INT)
          .atLeast(1)
          .atMost(65_535)
          .means("Port to listen on, if it differs from the advertised one.");
  public static final Option<String> ADDRESS =
      ALL.add("address", TEXT)
          .setBy("selfAddress")
          .reportedAs("self", "bindHost")
          .means(
              "Advertised address of this member, as host:port. By default its entry in peers; with discover, the address of this host.");
  public static final Option<List<String>> PEERS =
      ALL.add("peers", LIST)
          .byDefault(List.of())
          .with(Trait.MAP)
          .reportedAs("peers", "self", "bindHost", MEMBER_NAME)
          .means(
              "All initial members including this one, each as name=host:port, or a map of names to addresses. By default this instance alone.");
  public static final Option<List<String>> JOIN =
      ALL.add("join", LIST)
          .byDefault(List.of())
          .with(Trait.MAP)
          .reportedAs("join", MEMBER_NAME)
          .means(
              "Members of an existing cluster that this instance joins, each as name=host:port. Instead of peers.");
  public static final Option<String> DISCOVER =
      ALL.add("discover", TEXT)
          .reportedAs("discover", "bindHost")
          .means(
              "DNS name that resolves to all instances, with the store's port, as host:port. Without peers, this instance joins the cluster that it discovers.");
  public static final Option<List<String>> INITIAL_MEMBERS =
      ALL.add("initial-members", LIST)
          .byDefault(List.of())
          .reportedAs("initialMembers", MEMBER_NAME)
          .means(
              "Names of the instances that bootstrap the cluster when discover is used. By default the names that end in 0, 1 and so on, one for each voter.");
  public static final Option<List<String>> ALSO_BIND =
      ALL.add("also-bind", LIST)
          .byDefault(List.of())
          .reportedAs("bindHost", "bindPort")
          .means("Further addresses to listen on, each as host:port.");
  public static final Option<Path> DATA_DIRECTORY =
      ALL.add("data-directory", DIRECTORY).means("Directory for the data of this instance.");
  public static final Option<Path> RESTORE_FROM =
      ALL.add("restore-from", DIRECTORY)
          .means(
              "Existing directory with scheduled backups. A cluster that would be bootstrapped empty starts from the newest one instead.");
  public static final Option<Boolean> PLAINTEXT_ALLOWED =
      ALL.flag("plaintext-allowed")
          .setBy("allowPlaintextOutsideLoopback")
          .means(
              "Whether to listen beyond loopback without TLS. Anyone who reaches the port can then read and write all data.");
  public static final PemOptions TLS = PemOptions.declare(ALL, "tls.", RAFT);

  public static final Option<List<String>> CLIENT_ENDPOINTS =
      ALL.add("client.endpoints", LIST)
          .with(Trait.URLS)
          .on(CLIENT)
          .means(
              "Servers of one cluster, each as host:port or as a URL: gateways, store-server or etcd.");
  public static final Option<String> CLIENT_USER =
      ALL.add("client.user", TEXT)
          .on(CLIENT)
          .means("User to log in as. Without one, the certificate is the identity.");
  public static final Option<String> CLIENT_PASSWORD =
      ALL.add("client.password", TEXT)
          .with(Trait.SECRET)
          .setBy("user")
          .on(CLIENT)
          .means("Password of the user.");
  public static final Option<Boolean> CLIENT_PLAINTEXT_ALLOWED =
      ALL.flag("client.plaintext-allowed")
          .setBy("allowPlaintextOutsideLoopback")
          .on(CLIENT)
          .means(
              "Whether to connect beyond loopback without TLS, which exposes the data and the password.");
  public static final PemOptions CLIENT_TLS = PemOptions.declare(ALL, "client.tls.", CLIENT);

  private ConnectionOptions() {}
}
