package io.replistore.client.internal;

import static io.replistore.core.internal.common.settings.ConnectionOptions.CLIENT_PASSWORD;
import static io.replistore.core.internal.common.settings.ConnectionOptions.CLIENT_USER;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.client.ClientTls;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.PemOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.Typos;
import java.util.regex.Pattern;

/** Passes the properties that need a conversion to the setters of a client's builder. */
public final class ClientOptions {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");

  private ClientOptions() {}

  public static RemoteStoreConfig.Builder apply(
      Settings settings, RemoteStoreConfig.Builder builder) {
    settings.find(ConnectionOptions.MEMBER).ifPresent(builder::name);
    settings.find(ConnectionOptions.CLIENT_ENDPOINTS).ifPresent(builder::endpoints);
    if (settings.hasAny(CLIENT_USER, CLIENT_PASSWORD)) {
      String user = settings.required(CLIENT_USER, CLIENT_PASSWORD.property());
      String password = settings.required(CLIENT_PASSWORD, CLIENT_USER.property());
      if (PLACEHOLDER.matcher(password).matches()) {
        throw new InvalidConfigException(
            CLIENT_PASSWORD.property(), Typos.HIDDEN, "is an unresolved placeholder; define it");
      }
      builder.user(user, password::toCharArray);
    }
    PemOptions files = ConnectionOptions.CLIENT_TLS;
    if (settings.hasAny(files.certificate(), files.privateKey())) {
      return builder.tls(
          ClientTls.pemFiles(
              settings.required(files.certificate(), files.privateKey().property()),
              settings.required(files.privateKey(), files.certificate().property()),
              settings.required(files.trustedCa(), files.certificate().property())));
    }
    settings.find(files.trustedCa()).map(ClientTls::trusting).ifPresent(builder::tls);
    return builder;
  }
}
