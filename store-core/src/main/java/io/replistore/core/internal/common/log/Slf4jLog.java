package io.replistore.core.internal.common.log;

import io.replistore.api.internal.Log;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/**
 * Writes a {@link Log} to SLF4J. The gateway has the same class, because it cannot use this one.
 */
public final class Slf4jLog extends Log {
  /** An application may bring SLF4J 1.7, whose backends drop the arguments of a located call. */
  private static final boolean IS_VERSION_2 =
      Logger.class.getResource("spi/LoggingEventBuilder.class") != null;

  private final Logger logger;

  Slf4jLog(Logger logger) {
    this.logger = logger;
  }

  /** The log that has the name of {@code owner}. */
  public static Log of(Class<?> owner) {
    return new Slf4jLog(LoggerFactory.getLogger(owner));
  }

  @Override
  public boolean isEnabled(Level level) {
    return switch (level) {
      case ERROR -> logger.isErrorEnabled();
      case WARNING -> logger.isWarnEnabled();
      case INFO -> logger.isInfoEnabled();
      default -> logger.isDebugEnabled();
    };
  }

  @Override
  protected void write(Level level, String format, @Nullable Object[] arguments) {
    if (IS_VERSION_2 && logger instanceof LocationAwareLogger located) {
      writeWithCaller(located, level, format, arguments);
      return;
    }
    switch (level) {
      case ERROR -> logger.error(format, arguments);
      case WARNING -> logger.warn(format, arguments);
      case INFO -> logger.info(format, arguments);
      default -> logger.debug(format, arguments);
    }
  }

  /** Lets a backend show the class and the line of the call, instead of this class. */
  private static void writeWithCaller(
      LocationAwareLogger logger, Level level, String format, @Nullable Object[] arguments) {
    int code =
        switch (level) {
          case ERROR -> LocationAwareLogger.ERROR_INT;
          case WARNING -> LocationAwareLogger.WARN_INT;
          case INFO -> LocationAwareLogger.INFO_INT;
          default -> LocationAwareLogger.DEBUG_INT;
        };
    int last = arguments.length - 1;
    if (last >= 0 && arguments[last] instanceof Throwable failure) {
      logger.log(null, Log.class.getName(), code, format, Arrays.copyOf(arguments, last), failure);
    } else {
      logger.log(null, Log.class.getName(), code, format, arguments, null);
    }
  }
}
