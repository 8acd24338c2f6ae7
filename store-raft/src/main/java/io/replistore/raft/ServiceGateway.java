package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.OpenGateway;
import io.replistore.api.internal.Utf8Text;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.Typos;
import io.replistore.raft.internal.MemberOptions;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The gateway of a {@link RaftService}. Opened by reflection, because neither module depends on the
 * other.
 */
final class ServiceGateway {
  private static final String SECTION = "replistore.gateway.";
  private static final String CLASS = "io.replistore.gateway.port.ConfiguredGateway";
  private static final Option<Path> PASSWORD_FILE = ServiceOptions.GATEWAY_ROOT_PASSWORD_FILE;
  private static final int PASSWORD_BYTES_MAX = 4096;

  private final Settings settings;
  private final Optional<Supplier<SSLContext>> tls;
  private final Optional<String> rootPassword;
  private final Constructor<?> constructor;

  private ServiceGateway(Settings settings) {
    this.settings = settings;
    this.tls =
        MemberOptions.pemFiles(settings, ServiceOptions.GATEWAY_TLS)
            .map(files -> files::sslContext);
    this.rootPassword = settings.find(PASSWORD_FILE).map(ServiceGateway::password);
    try {
      constructor =
          Class.forName(CLASS)
              .getConstructor(
                  ReplicatedStore.class, Map.class, Optional.class, Optional.class, boolean.class);
    } catch (ReflectiveOperationException e) {
      throw new InvalidConfigException(
          SECTION + "*",
          "set",
          "needs io.replistore:store-gateway on the class path, in the version of store-raft");
    }
  }

  /** Validates the properties without opening anything. Empty if they enable no gateway. */
  static Optional<ServiceGateway> of(Settings settings) {
    if (ServiceOptions.gatewayEnabledBy(settings::find).isPresent()) {
      return Optional.of(new ServiceGateway(settings));
    }
    for (Option<?> option : List.of(ServiceOptions.GATEWAY_LISTEN_FOR_METRICS, PASSWORD_FILE)) {
      if (!settings.hasAny(ServiceOptions.GATEWAY_ENABLED) && settings.hasAny(option)) {
        settings.required(ServiceOptions.GATEWAY_LISTEN, option.property());
      }
    }
    return Optional.empty();
  }

  /** Errors omit the path, which may be the password itself. */
  private static String password(Path file) {
    String found;
    try {
      String password =
          Utf8Text.read(file, PASSWORD_BYTES_MAX).orElse("").replaceFirst("[\r\n]+\\z", "");
      if (password.lines().count() == 1 && !password.isBlank() && !Utf8Text.isGarbled(password)) {
        return password;
      }
      found = "it is empty, too large, in another encoding, or has several lines";
    } catch (IOException e) {
      found = e.getClass().getSimpleName();
    }
    throw new InvalidConfigException(
        PASSWORD_FILE.property(),
        Typos.HIDDEN,
        "must be the path of a readable file with one line of up to %s bytes of UTF-8 (%s)"
            .formatted(PASSWORD_BYTES_MAX, found));
  }

  OpenGateway open(ReplicatedStore store, boolean peersUseTls) {
    try {
      return (OpenGateway)
          constructor.newInstance(store, settings.values(), tls, rootPassword, peersUseTls);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof InvalidConfigException invalid) {
        throw settings.translate(invalid, SECTION);
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
