package io.replistore.client.internal;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.client.ClientTls;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.Typos;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Passes the properties that need a conversion to the setters of a client's builder. */
public record ClientOptions(BiConsumer<String, Supplier<char[]>> login, Consumer<ClientTls> tls) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");
  private static final String CERTIFICATE = "client.tls.certificate";
  private static final String KEY = "client.tls.private-key";
  private static final String CA = "client.tls.trusted-ca";

  public void apply(Settings settings) {
    if (settings.hasAny("client.user", "client.password")) {
      String user = settings.required("client.user", String.class, "client.password");
      String password = settings.required("client.password", String.class, "client.user");
      if (PLACEHOLDER.matcher(password).matches()) {
        throw new InvalidConfigException(
            Options.PASSWORD, Typos.HIDDEN, "is an unresolved placeholder; define it");
      }
      login.accept(user, password::toCharArray);
    }
    if (settings.hasAny(CERTIFICATE, KEY)) {
      tls.accept(
          ClientTls.pemFiles(
              settings.required(CERTIFICATE, Path.class, KEY),
              settings.required(KEY, Path.class, CERTIFICATE),
              settings.required(CA, Path.class, CERTIFICATE)));
    } else {
      settings.get(CA, Path.class).map(ClientTls::trusting).ifPresent(tls);
    }
  }
}
