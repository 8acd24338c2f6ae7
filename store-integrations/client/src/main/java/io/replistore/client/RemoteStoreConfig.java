package io.replistore.client;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.client.internal.Client;
import io.replistore.client.internal.ClientOptions;
import io.replistore.client.internal.route.Login;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.SettingsReader;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.tls.Plaintext;
import io.replistore.core.internal.frontend.StoreSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The options of a {@link RemoteStore}. Immutable. */
public final class RemoteStoreConfig {
  private final Client.Settings settings;

  private RemoteStoreConfig(Client.Settings settings) {
    this.settings = settings;
  }

  /** A builder with the default options. Only the endpoints are required. */
  public static Builder builder() {
    return new Builder();
  }

  /** The name under which the client holds locks and appears in logs and meters. */
  public MemberId name() {
    return settings.name();
  }

  Client.Settings settings() {
    return settings;
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "RemoteStoreConfig[name="
        + name()
        + ", endpoints="
        + settings.targets()
        + ", tls="
        + settings.tls().isPresent()
        + settings.user().map(user -> ", user=" + user.name()).orElse("")
        + "]";
  }

  /** Collects the options. Not thread-safe. */
  public static final class Builder {
    private static final int HOST_LENGTH_MAX = 55;

    private List<EndpointUrl> endpoints = List.of();
    private Optional<MemberId> name = Optional.empty();
    private Optional<ClientTls> tls = Optional.empty();
    private Optional<Login.User> user = Optional.empty();
    private StoreLimits limits = StoreLimits.DEFAULT;
    private Settings values = Settings.none(StoreKind.CLIENT);

    private Builder() {}

    private <T> Builder set(Option<T> option, T value) {
      values = values.with(option, value);
      return this;
    }

    /**
     * Sets options from the {@code replistore.*} properties of the Spring Boot starter, such as
     * {@code replistore.client.endpoints} or {@code REPLISTORE_CLIENT_ENDPOINTS}. Other keys are
     * ignored. An absent or empty property leaves its option unchanged, and {@code false} does not
     * undo a call such as {@link #allowPlaintextOutsideLoopback}.
     *
     * @param sources {@code Properties}, {@code System.getenv()} or other maps; the last value of a
     *     property wins
     * @throws InvalidConfigException if a property is unknown or malformed. An unknown environment
     *     variable is only logged, unless it looks like a typo
     */
    public Builder settings(Map<?, ?>... sources) {
      return apply(SettingsReader.read(StoreKind.CLIENT, null, sources));
    }

    /**
     * Like {@link #settings(Map...)}, with a properties file as the first source.
     *
     * @throws InvalidConfigException also if the file cannot be read
     */
    public Builder settings(Path file, Map<?, ?>... overrides) {
      return apply(
          SettingsReader.read(StoreKind.CLIENT, Objects.requireNonNull(file, "file"), overrides));
    }

    private Builder apply(Settings read) {
      values = values.with(read);
      return read.translating(() -> ClientOptions.apply(read, limits(read.withQuota(limits))));
    }

    /**
     * Sets the servers, all of one cluster, as {@code host:port} or as URLs. The default port is
     * 2379. A name may have several addresses, each of which is an endpoint.
     */
    public Builder endpoints(String... urls) {
      return endpoints(List.of(urls));
    }

    /** As {@link #endpoints(String...)}. */
    public Builder endpoints(List<String> urls) {
      endpoints = urls.stream().map(EndpointUrl::parse).toList();
      return this;
    }

    /** Sets the client's name. The default is the host name with a random suffix. */
    public Builder name(String chosen) {
      name = Optional.of(MemberId.of(chosen));
      return this;
    }

    /** Encrypts all connections. Without it, {@code https} endpoints use the JVM's default CAs. */
    public Builder tls(ClientTls chosen) {
      tls = Optional.of(chosen);
      return this;
    }

    /**
     * Logs in with a password, and again whenever the token is no longer valid. Without a user, the
     * client's certificate is its identity.
     *
     * @param password called for each login, and may block. The array is neither changed nor
     *     retained
     */
    public Builder user(String userName, Supplier<char[]> password) {
      if (userName.isEmpty()) {
        throw new InvalidConfigException("user", userName, "must not be empty");
      }
      user = Optional.of(new Login.User(userName, Objects.requireNonNull(password, "password")));
      return this;
    }

    /**
     * Sets the timeout of requests that have none of their own. From 1 ms to 1 day; default 5 s.
     */
    public Builder requestTimeout(Duration timeout) {
      return set(Options.REQUEST_TIMEOUT, timeout);
    }

    /** Sets the TTL of the default session, and of sessions that set none. The default is 15 s. */
    public Builder sessionTtl(Duration ttl) {
      return set(Options.SESSION_TTL, ttl);
    }

    /**
     * Sets the {@linkplain SessionOptions#safetyMargin(Duration) safety margin} of the default
     * session, and of sessions that set none: how long before its lease can expire a holder gives
     * up. At most half of the session TTL; the default is a fifth of each session's TTL.
     */
    public Builder sessionSafetyMargin(Duration margin) {
      return set(Options.SESSION_SAFETY_MARGIN, margin);
    }

    /** Sets the limits that requests are checked against. They should be those of the servers. */
    public Builder limits(StoreLimits chosen) {
      limits = Objects.requireNonNull(chosen, "limits");
      return this;
    }

    /** Limits the heap for views, pending writes and undelivered events. */
    public Builder memoryBytes(long bytes) {
      return set(Options.MEMORY_BYTES, bytes);
    }

    /** Allows unencrypted connections to other hosts, which exposes data and passwords. */
    public Builder allowPlaintextOutsideLoopback() {
      return set(ConnectionOptions.CLIENT_PLAINTEXT_ALLOWED, true);
    }

    /**
     * Validates the options.
     *
     * @throws InvalidConfigException if they are incomplete or contradict each other
     */
    public RemoteStoreConfig build() {
      return values.translating(this::validated);
    }

    private RemoteStoreConfig validated() {
      if (endpoints.isEmpty()) {
        throw new InvalidConfigException("endpoints", "[]", "must name at least one server");
      }
      values.check();
      boolean isPlaintextAllowed = values.get(ConnectionOptions.CLIENT_PLAINTEXT_ALLOWED);
      boolean isEncrypted =
          tls.isPresent() || endpoints.stream().anyMatch(url -> url.scheme().equals("https"));
      for (EndpointUrl url : endpoints) {
        if (isEncrypted && url.scheme().equals("http")) {
          throw new InvalidConfigException(
              "endpoints", url.text(), "must not use http together with https or tls");
        }
        if (!isEncrypted && !isPlaintextAllowed && !url.isLoopback()) {
          throw new InvalidConfigException(
              "endpoints",
              url.text(),
              "outside loopback need https; alternatively, " + Plaintext.REMEDY);
        }
      }
      return new RemoteStoreConfig(
          new Client.Settings(
              name.orElseGet(Builder::defaultName),
              endpoints.stream().map(EndpointUrl::target).toList(),
              isEncrypted
                  ? Optional.of(tls.orElseGet(ClientTls::ofJvm).supplier())
                  : Optional.empty(),
              user,
              new StoreSettings(
                  limits,
                  values.get(Options.REQUEST_TIMEOUT),
                  values.get(Options.SESSION_TTL),
                  values.find(Options.SESSION_SAFETY_MARGIN),
                  MemoryBudget.onHeap(values.memoryBytes()))));
    }

    /** From the environment, because a lookup of the local host can block for seconds. */
    private static MemberId defaultName() {
      String host =
          Stream.of("HOSTNAME", "COMPUTERNAME")
              .map(System::getenv)
              .filter(Objects::nonNull)
              .findFirst()
              .orElse("client")
              .replaceAll("[^A-Za-z0-9._-]", "-");
      String suffix = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
      return MemberId.of(
          host.substring(0, Math.min(host.length(), HOST_LENGTH_MAX)) + "-" + suffix);
    }
  }
}
