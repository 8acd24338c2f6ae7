package io.replistore.client.internal;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.client.ClientTls;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.settings.Options;
import io.replistore.core.settings.Settings;
import io.replistore.core.settings.Typos;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Passes properties to the builder of a client, with or without Spring. */
public final class ClientOptions {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");
  private static final String CERTIFICATE = "client.tls.certificate";
  private static final String KEY = "client.tls.private-key";
  private static final String CA = "client.tls.trusted-ca";

  private ClientOptions() {}

  public static RemoteStoreConfig.Builder apply(
      Settings settings, RemoteStoreConfig.Builder builder, StoreLimits limits) {
    if (settings.hasAny("client.user", "client.password")) {
      String user = settings.required("client.user", String.class, "client.password");
      String password = settings.required("client.password", String.class, "client.user");
      if (PLACEHOLDER.matcher(password).matches()) {
        throw new InvalidConfigException(
            Options.PASSWORD, Typos.HIDDEN, "is an unresolved placeholder; define it");
      }
      builder.user(user, password::toCharArray);
    }
    if (settings.hasAny(CERTIFICATE, KEY)) {
      builder.tls(
          ClientTls.pemFiles(
              settings.required(CERTIFICATE, Path.class, KEY),
              settings.required(KEY, Path.class, CERTIFICATE),
              settings.required(CA, Path.class, CERTIFICATE)));
    } else {
      settings.get(CA, Path.class).map(ClientTls::trusting).ifPresent(builder::tls);
    }
    return settings.applyTo(RemoteStoreConfig.Builder.class, builder, limits);
  }
}
