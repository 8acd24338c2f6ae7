package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.settings.Typos;
import io.replistore.spring.internal.properties.ReplistoreProperties.Mode;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.env.Environment;

/** Separates the properties of a client from those of a member, and hides its password. */
public final class ClientProperties {
  public static final String SECTION = "replistore.client.";
  public static final String PASSWORD = Options.PASSWORD;
  public static final String HIDDEN = Typos.HIDDEN;

  /** The properties of a member that have a counterpart in {@link #SECTION}. */
  private static final Pattern CONNECTION =
      Pattern.compile("replistore\\.(plaintext-allowed|tls\\..+)");

  private ClientProperties() {}

  static boolean isClientMode(Environment environment) {
    return PropertyReader.text(environment, "replistore.mode")
        .map(text -> PropertyFormats.constant("replistore.mode", Mode.class, text))
        .filter(Mode.CLIENT::equals)
        .isPresent();
  }

  static void rejectMemberProperties(Map<String, String> texts) {
    new TreeMap<>(texts)
        .forEach((property, text) -> {
          if (text.isEmpty() || Options.applies(property, StoreKind.CLIENT)) {
            return;
          }
          Matcher connection = CONNECTION.matcher(property);
          throw new InvalidConfigException(
              property,
              text,
              "is a property of a member, but replistore.mode is \"client\"; "
                  + (connection.matches()
                      ? "use " + SECTION + connection.group(1)
                      : "remove it, or set it to an empty value"));
        });
  }
}
