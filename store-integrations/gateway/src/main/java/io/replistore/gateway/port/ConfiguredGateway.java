package io.replistore.gateway.port;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.OpenGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.gateway.auth.Authenticator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The gateway of a {@code RaftService}, which calls the constructor by reflection. */
public final class ConfiguredGateway implements OpenGateway {
  private static final String SECTION = "replistore.gateway.";

  /** How long the start's log line waits for the users, which needs a quorum. */
  private static final int USERS_WAIT_SECONDS = 5;

  private static final int RETRY_MILLIS = 200;

  private final GatewayConfig config;
  private final Optional<String> rootPassword;
  private final GatewayServer server;

  /** Opens the gateway. {@code values} are the parsed properties, by their full names. */
  public ConfiguredGateway(
      ReplicatedStore store,
      Map<String, Object> values,
      Optional<Supplier<SSLContext>> tls,
      Optional<String> rootPassword,
      boolean peersUseTls) {
    this.rootPassword = rootPassword;
    config = config(values, tls, peersUseTls);
    try {
      server = GatewayServer.open(store, config, rootPassword.isPresent());
    } catch (AddressInUseException e) {
      throw new InvalidConfigException(
          SECTION + "listen",
          config.addresses().getFirst(),
          config.metricsAddresses().isEmpty()
              ? "is in use; give each member its own port"
              : "is in use, or listen-for-metrics is; give each member its own ports");
    } catch (InvalidConfigException e) {
      throw config.metricsAddresses().containsKey(e.value())
          ? new InvalidConfigException(SECTION + "listen-for-metrics", e.value(), e.reason())
          : e;
    }
  }

  /** The configuration that the properties describe, also for the Spring Boot starter. */
  public static GatewayConfig config(
      Map<String, Object> values, Optional<Supplier<SSLContext>> tls, boolean peersUseTls) {
    GatewayConfig.Builder builder = GatewayConfig.builder();
    values.forEach((name, value) -> set(builder, name, value));
    tls.ifPresent(contexts -> builder.tls(new GatewayTls(contexts, true)));
    if (peersUseTls) {
      builder.peersUseTls();
    }
    return builder.build();
  }

  private static void set(GatewayConfig.Builder builder, String name, Object value) {
    if (value.equals(false)) {
      return;
    }
    switch (name) {
      case SECTION + "listen" -> builder.listen(value.toString());
      case SECTION + "listen-for-metrics" -> builder.listenForMetrics(value.toString(), false);
      case SECTION + "client-urls" ->
          builder.clientUrls(((List<?>) value).stream().map(String::valueOf).toList());
      case SECTION + "console" -> builder.console();
      case SECTION + "console-operations" -> builder.consoleOperations();
      case SECTION + "console-config-changes" -> builder.consoleConfigChanges();
      case SECTION + "plaintext-allowed" -> builder.allowPlaintextOutsideLoopback();
      default -> {}
    }
  }

  @Override
  public String describe() {
    return "gateway=%s gatewayTls=%s metrics=%s authentication=%s"
        .formatted(
            config.addresses().getFirst(),
            config.tls().isPresent() ? "on" : "off",
            config.metricsAddresses().keySet().stream().findFirst().orElse("off"),
            rootPassword.isPresent() ? "on" : storedAuthentication());
  }

  private String storedAuthentication() {
    try {
      return server.authenticator().users().fresh().get(USERS_WAIT_SECONDS, TimeUnit.SECONDS).isOn()
          ? "on"
          : "off";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "unknown";
    } catch (ExecutionException | TimeoutException e) {
      return "unknown";
    }
  }

  @Override
  public boolean tryEnableAuthentication() {
    Authenticator authenticator = server.authenticator();
    try {
      try {
        if (rootPassword.isPresent()) {
          authenticator.enableWithRoot(rootPassword.get()).get();
        }
        return true;
      } catch (ExecutionException e) {
        if (!isOutage(e.getCause())) {
          throw e.getCause() instanceof RuntimeException cause
              ? cause
              : new IllegalStateException(e);
        }
        Thread.sleep(RETRY_MILLIS);
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while enabling authentication", e);
    }
  }

  private static boolean isOutage(@Nullable Throwable failure) {
    return failure instanceof IndeterminateException
        || (failure instanceof UnavailableException && !(failure instanceof NoSpaceException));
  }

  @Override
  public void close() {
    server.close();
  }
}
