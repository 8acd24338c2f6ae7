package io.replistore.spring.internal.config.binding;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.config.RejectionText;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Passes stored values through Jasypt, if the application has it. Jasypt converts only the sources
 * that exist before the store opens, and the checks need plain text before a version is installed.
 */
final class Decryption {
  private static final Log log = Slf4jLog.of(Decryption.class);

  private final @Nullable Object converter;

  Decryption(ApplicationContext context) {
    converter =
        bean(context, "com.ulisesbocchio.jasyptspringboot.EncryptablePropertySourceConverter");
    if (converter != null) {
      // Otherwise a thread of the store would create the encryptor, while the start waits for that
      // thread. Jasypt's compatibility module also accepts a bean of the second type.
      Object _ = bean(context, "com.ulisesbocchio.jasyptspringboot.crypto.StringEncryptor");
      Object _ = bean(context, "org.jasypt.encryption.StringEncryptor");
    }
  }

  private static @Nullable Object bean(ApplicationContext context, String type) {
    ClassLoader loader = context.getClassLoader();
    return ClassUtils.isPresent(type, loader)
        ? context
            .getBeansOfType(ClassUtils.resolveClassName(type, loader), false, false)
            .values()
            .stream()
            .findFirst()
            .orElse(null)
        : null;
  }

  PropertySource<?> of(MapPropertySource stored) {
    if (converter == null) {
      return stored;
    }
    Method convert =
        ClassUtils.getMethod(converter.getClass(), "makeEncryptable", PropertySource.class);
    PropertySource<?> decrypted =
        (PropertySource<?>)
            Objects.requireNonNull(ReflectionUtils.invokeMethod(convert, converter, stored));
    Set<String> warned = ConcurrentHashMap.newKeySet();
    return new MapPropertySource(stored.getName(), stored.getSource()) {
      @Override
      public @Nullable Object getProperty(String property) {
        try {
          return decrypted.getProperty(property);
        } catch (RuntimeException e) {
          // The application may decrypt it with another key. The exception quotes the value.
          if (warned.add(property)) {
            log.warn(
                "Jasypt cannot decrypt a stored value, so beans get it as it is property={}",
                RejectionText.of(property));
          }
          return stored.getProperty(property);
        }
      }
    };
  }
}
