package io.replistore.gateway;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A gateway's listen addresses, security settings and limits. Immutable.
 *
 * <pre>{@code
 * GatewayConfig config = GatewayConfig.builder().listen("127.0.0.1:2379").build();
 * }</pre>
 */
public final class GatewayConfig {
  private final List<String> addresses;
  private final List<String> plaintextAddresses;
  private final Map<String, Boolean> metricsAddresses;
  private final List<String> clientUrls;
  private final Map<MemberId, List<String>> clientUrlsOfOthers;
  private final Map<MemberId, String> fullNames;
  private final Duration pingIntervalMin;
  private final boolean peersUseTls;
  private final boolean plaintextAllowed;
  private final Optional<GatewayTls> tls;
  private final BiFunction<ReplicatedStore, List<X509Certificate>, ReplicatedStore> views;
  private final boolean certificatesNameUsers;
  private final GatewayAuth auth;
  private final GatewayLimits limits;
  private final Duration progressInterval;
  private final List<String> hosts;
  private final List<String> origins;
  private final boolean console;
  private final boolean consoleOperations;
  private final boolean consoleConfigChanges;

  private GatewayConfig(Builder builder) {
    this.addresses = List.copyOf(builder.addresses);
    this.plaintextAddresses = List.copyOf(builder.plaintextAddresses);
    this.metricsAddresses = Map.copyOf(builder.metricsAddresses);
    this.clientUrls = List.copyOf(builder.clientUrls);
    this.clientUrlsOfOthers = Map.copyOf(builder.clientUrlsOfOthers);
    this.fullNames = Map.copyOf(builder.fullNames);
    this.pingIntervalMin = builder.pingIntervalMin;
    this.peersUseTls = builder.peersUseTls;
    this.plaintextAllowed = builder.plaintextAllowed;
    this.tls = builder.tls;
    this.views = builder.views;
    this.certificatesNameUsers = builder.certificatesNameUsers;
    this.auth = builder.auth;
    this.limits = builder.limits;
    this.progressInterval = builder.progressInterval;
    this.hosts = List.copyOf(builder.hosts);
    this.origins = List.copyOf(builder.origins);
    this.console = builder.console;
    this.consoleOperations = builder.consoleOperations;
    this.consoleConfigChanges = builder.consoleConfigChanges;
  }

  /** Returns a builder with the default options. */
  public static Builder builder() {
    return new Builder();
  }

  /** See {@link Builder#listen}. */
  public List<String> addresses() {
    return addresses;
  }

  /** See {@link Builder#listenPlaintext}. */
  public List<String> plaintextAddresses() {
    return plaintextAddresses;
  }

  /** See {@link Builder#listenForMetrics}; the value is true if that address uses TLS. */
  public Map<String, Boolean> metricsAddresses() {
    return metricsAddresses;
  }

  /** See {@link Builder#clientUrls}. */
  public List<String> clientUrls() {
    return clientUrls;
  }

  /** See {@link Builder#clientUrlsOf}. */
  public Map<MemberId, List<String>> clientUrlsOfOthers() {
    return clientUrlsOfOthers;
  }

  /** See {@link Builder#fullNameOf}. */
  public Map<MemberId, String> fullNames() {
    return fullNames;
  }

  /** See {@link Builder#pingIntervalMin}. */
  public Duration pingIntervalMin() {
    return pingIntervalMin;
  }

  /** See {@link Builder#peersUseTls}. */
  public boolean peersUseTls() {
    return peersUseTls;
  }

  /** See {@link Builder#allowPlaintextOutsideLoopback}. */
  public boolean isPlaintextAllowed() {
    return plaintextAllowed;
  }

  /** See {@link Builder#tls}. */
  public Optional<GatewayTls> tls() {
    return tls;
  }

  /** See {@link Builder#viewFor}. */
  public BiFunction<ReplicatedStore, List<X509Certificate>, ReplicatedStore> views() {
    return views;
  }

  /** See {@link Builder#usersByPasswordOnly}. */
  public boolean certificatesNameUsers() {
    return certificatesNameUsers;
  }

  /** See {@link Builder#auth}. */
  public GatewayAuth auth() {
    return auth;
  }

  /** See {@link Builder#limits}. */
  public GatewayLimits limits() {
    return limits;
  }

  /** See {@link Builder#progressInterval}. */
  public Duration progressInterval() {
    return progressInterval;
  }

  /** See {@link Builder#allowHosts}. */
  public List<String> hosts() {
    return hosts;
  }

  /** See {@link Builder#allowOrigins}. */
  public List<String> origins() {
    return origins;
  }

  /** See {@link Builder#console}. */
  public boolean hasConsole() {
    return console;
  }

  /** See {@link Builder#consoleOperations}. */
  public boolean hasConsoleOperations() {
    return consoleOperations;
  }

  /** See {@link Builder#consoleConfigChanges}. */
  public boolean hasConsoleConfigChanges() {
    return consoleConfigChanges;
  }

  /** All options except the view function, for logs; contains no secrets. */
  @Override
  public String toString() {
    return "GatewayConfig["
        + String.join(
            ", ",
            "addresses=" + addresses,
            "plaintextAddresses=" + plaintextAddresses,
            "metricsAddresses=" + metricsAddresses,
            "clientUrls=" + clientUrls,
            "clientUrlsOfOthers=" + clientUrlsOfOthers,
            "fullNames=" + fullNames,
            "pingIntervalMin=" + pingIntervalMin,
            "peersUseTls=" + peersUseTls,
            "plaintextAllowed=" + plaintextAllowed,
            "tls=" + tls,
            "certificatesNameUsers=" + certificatesNameUsers,
            "auth=" + auth,
            "limits=" + limits,
            "progressInterval=" + progressInterval,
            "hosts=" + hosts,
            "origins=" + origins,
            "console=" + console,
            "consoleOperations=" + consoleOperations,
            "consoleConfigChanges=" + consoleConfigChanges)
        + "]";
  }

  /** Collects the options of a gateway. */
  public static final class Builder {
    private final List<String> addresses = new ArrayList<>();
    private final List<String> plaintextAddresses = new ArrayList<>();
    private final Map<String, Boolean> metricsAddresses = new LinkedHashMap<>();
    private List<String> clientUrls = List.of();
    private final Map<MemberId, List<String>> clientUrlsOfOthers = new LinkedHashMap<>();
    private final Map<MemberId, String> fullNames = new LinkedHashMap<>();
    private Duration pingIntervalMin = Duration.ofSeconds(5);
    private boolean peersUseTls;
    private boolean plaintextAllowed;
    private Optional<GatewayTls> tls = Optional.empty();
    private BiFunction<ReplicatedStore, List<X509Certificate>, ReplicatedStore> views =
        (store, certificates) -> store;
    private boolean certificatesNameUsers = true;
    private GatewayAuth auth = GatewayAuth.DEFAULT;
    private GatewayLimits limits = GatewayLimits.DEFAULT;
    private Duration progressInterval = Duration.ofMinutes(10);
    private List<String> hosts = List.of();
    private List<String> origins = List.of();
    private boolean console;
    private boolean consoleOperations;
    private boolean consoleConfigChanges;

    private Builder() {}

    /**
     * Listens at {@code address}, such as {@code 127.0.0.1:2379}; port 0 picks a free port. Call
     * this once for each address. By default, the gateway listens at {@code 127.0.0.1:2379}.
     */
    public Builder listen(String address) {
      addresses.add(Objects.requireNonNull(address, "address"));
      return this;
    }

    /**
     * Accepts plaintext connections at {@code address}, even if {@link #tls} is set. If {@link
     * #listen} names the same address, it accepts both.
     *
     * @param address with a port other than 0
     */
    public Builder listenPlaintext(String address) {
      plaintextAddresses.add(Objects.requireNonNull(address, "address"));
      return this;
    }

    /**
     * Serves only health and metrics at {@code address}. They expose no stored data, so the address
     * may be open to the network.
     *
     * @param address with a port other than 0
     * @param isEncrypted whether they are served with {@link #tls}, like everything else
     */
    public Builder listenForMetrics(String address, boolean isEncrypted) {
      metricsAddresses.put(Objects.requireNonNull(address, "address"), isEncrypted);
      return this;
    }

    /**
     * Advertises {@code urls} as this member's client URLs, for example {@code
     * https://db1.example:2379}. The default is the listen addresses.
     */
    public Builder clientUrls(List<String> urls) {
      clientUrls = List.copyOf(urls);
      return this;
    }

    /** Advertises the client URLs of another member's gateway. Many clients then use it as well. */
    public Builder clientUrlsOf(MemberId member, List<String> urls) {
      clientUrlsOfOthers.put(member, List.copyOf(urls));
      return this;
    }

    /**
     * Lists {@code member} under a name that is too long for a {@link MemberId}. If its ID has the
     * maximum of 64 characters, other gateways get the name from that member's own gateway.
     */
    public Builder fullNameOf(MemberId member, String name) {
      fullNames.put(member, Objects.requireNonNull(name, "name"));
      return this;
    }

    /**
     * The shortest interval at which a gRPC client may send keepalive pings; one that keeps pinging
     * more often is disconnected. Zero allows any rate. The default is 5 seconds.
     *
     * @throws InvalidConfigException if it is negative
     */
    public Builder pingIntervalMin(Duration interval) {
      if (interval.isNegative()) {
        throw new InvalidConfigException(
            "pingIntervalMin", interval.toString(), "must not be negative");
      }
      pingIntervalMin = interval;
      return this;
    }

    /** Reports peer URLs with the scheme {@code https}. */
    public Builder peersUseTls() {
      peersUseTls = true;
      return this;
    }

    /**
     * Trusts the network: allows listening on non-loopback addresses without TLS, and admits
     * clients there that have no certificate. Unless authentication is enabled, any host that
     * reaches the port can then read and write everything. If some non-loopback addresses accept
     * plaintext, only those are trusted.
     */
    public Builder allowPlaintextOutsideLoopback() {
      plaintextAllowed = true;
      return this;
    }

    /**
     * Encrypts all connections, and optionally requires client certificates. A client that connects
     * to a non-loopback address needs a certificate or a login, except for health and metrics.
     */
    public Builder tls(GatewayTls config) {
      tls = Optional.of(config);
      return this;
    }

    /**
     * Restricts clients to a view of the store, selected by their certificate chain (the client's
     * own certificate first). The function is called for each request, so it should be fast, and
     * return the same view for the same client.
     *
     * <p>A client that is restricted to part of the store cannot manage users. To serve a view to
     * clients beyond loopback that have neither a certificate nor a login, also call {@link
     * #allowPlaintextOutsideLoopback}.
     *
     * <pre>{@code
     * builder.viewFor((store, shown) -> shown.isEmpty() ? store.readOnly() : store);
     * }</pre>
     */
    public Builder viewFor(
        BiFunction<ReplicatedStore, List<X509Certificate>, ReplicatedStore> chosen) {
      views = Objects.requireNonNull(chosen, "chosen");
      return this;
    }

    /**
     * Requires a password: a certificate's common name does not authenticate a user. Clients are
     * then not asked for certificates, unless {@link GatewayTls} requires them, and {@link
     * #viewFor} receives none.
     */
    public Builder usersByPasswordOnly() {
      certificatesNameUsers = false;
      return this;
    }

    /** Sets the authentication options, which apply once a client has enabled authentication. */
    public Builder auth(GatewayAuth chosen) {
      auth = Objects.requireNonNull(chosen, "chosen");
      return this;
    }

    /** Sets the gateway's limits; the store's limits also apply. */
    public Builder limits(GatewayLimits chosen) {
      limits = Objects.requireNonNull(chosen, "chosen");
      return this;
    }

    /** The interval of progress notifications on idle watches that request them. */
    public Builder progressInterval(Duration interval) {
      if (interval.isNegative() || interval.isZero()) {
        throw new InvalidConfigException(
            "progressInterval", interval.toString(), "must be positive");
      }
      progressInterval = interval;
      return this;
    }

    /**
     * Accepts browser requests for these host names too; {@code *} means any. Otherwise their
     * {@code Host} header must be an IP address, {@code localhost} or the host of a client URL, so
     * that a web page cannot reach the store through DNS rebinding.
     */
    public Builder allowHosts(List<String> names) {
      hosts = List.copyOf(names);
      return this;
    }

    /** Allows these origins to use the JSON API (CORS); {@code *} means any origin. */
    public Builder allowOrigins(List<String> allowed) {
      origins = List.copyOf(allowed);
      return this;
    }

    /**
     * Serves the console at {@code /console/}: a read-only web page that shows members, keys,
     * watches, leases, recipes and metrics. It shows what other clients of this port can read, and
     * asks for a user name and password when authentication is enabled.
     */
    public Builder console() {
      console = true;
      return this;
    }

    /**
     * Serves the {@link #console}, and lets its users release locks, rerun jobs, redrive and
     * discard dead letters, and revert configurations. Each operation requires write access to the
     * recipe's keys, and is logged with the user.
     */
    public Builder consoleOperations() {
      consoleOperations = true;
      return console();
    }

    /**
     * Serves the {@link #console}, and lets its users change and revert configurations, and erase
     * their histories. Each operation requires write access to the configuration's keys, and is
     * logged with the user.
     */
    public Builder consoleConfigChanges() {
      consoleConfigChanges = true;
      return console();
    }

    /** Builds the configuration. */
    public GatewayConfig build() {
      if (addresses.isEmpty() && plaintextAddresses.isEmpty()) {
        addresses.add("127.0.0.1:2379");
      }
      return new GatewayConfig(this);
    }
  }
}
