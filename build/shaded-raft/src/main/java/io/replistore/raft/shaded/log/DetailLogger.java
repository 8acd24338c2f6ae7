package io.replistore.raft.shaded.log;

import org.slf4j.Logger;
import org.slf4j.helpers.MarkerIgnoringBase;

/**
 * Demotes the info, warning and error messages of the libraries in this jar to debug level.
 *
 * <p>Extends a class that slf4j 1.7 has too, because an application may bring that version.
 */
@SuppressWarnings("deprecation")
final class DetailLogger extends MarkerIgnoringBase {
  private static final long serialVersionUID = 1L;

  private final transient Logger logger;

  DetailLogger(Logger logger) {
    this.logger = logger;
  }

  @Override
  public String getName() {
    return logger.getName();
  }

  @Override
  public boolean isTraceEnabled() {
    return logger.isTraceEnabled();
  }

  @Override
  public void trace(String message) {
    logger.trace(message);
  }

  @Override
  public void trace(String format, Object argument) {
    logger.trace(format, argument);
  }

  @Override
  public void trace(String format, Object first, Object second) {
    logger.trace(format, first, second);
  }

  @Override
  public void trace(String format, Object... arguments) {
    logger.trace(format, arguments);
  }

  @Override
  public void trace(String message, Throwable cause) {
    logger.trace(message, cause);
  }

  @Override
  public boolean isDebugEnabled() {
    return logger.isDebugEnabled();
  }

  @Override
  public void debug(String message) {
    logger.debug(message);
  }

  @Override
  public void debug(String format, Object argument) {
    logger.debug(format, argument);
  }

  @Override
  public void debug(String format, Object first, Object second) {
    logger.debug(format, first, second);
  }

  @Override
  public void debug(String format, Object... arguments) {
    logger.debug(format, arguments);
  }

  @Override
  public void debug(String message, Throwable cause) {
    logger.debug(message, cause);
  }

  @Override
  public boolean isInfoEnabled() {
    return logger.isDebugEnabled();
  }

  @Override
  public void info(String message) {
    logger.debug(message);
  }

  @Override
  public void info(String format, Object argument) {
    logger.debug(format, argument);
  }

  @Override
  public void info(String format, Object first, Object second) {
    logger.debug(format, first, second);
  }

  @Override
  public void info(String format, Object... arguments) {
    logger.debug(format, arguments);
  }

  @Override
  public void info(String message, Throwable cause) {
    logger.debug(message, cause);
  }

  @Override
  public boolean isWarnEnabled() {
    return logger.isDebugEnabled();
  }

  @Override
  public void warn(String message) {
    logger.debug(message);
  }

  @Override
  public void warn(String format, Object argument) {
    logger.debug(format, argument);
  }

  @Override
  public void warn(String format, Object first, Object second) {
    logger.debug(format, first, second);
  }

  @Override
  public void warn(String format, Object... arguments) {
    logger.debug(format, arguments);
  }

  @Override
  public void warn(String message, Throwable cause) {
    logger.debug(message, cause);
  }

  @Override
  public boolean isErrorEnabled() {
    return logger.isDebugEnabled();
  }

  @Override
  public void error(String message) {
    logger.debug(message);
  }

  @Override
  public void error(String format, Object argument) {
    logger.debug(format, argument);
  }

  @Override
  public void error(String format, Object first, Object second) {
    logger.debug(format, first, second);
  }

  @Override
  public void error(String format, Object... arguments) {
    logger.debug(format, arguments);
  }

  @Override
  public void error(String message, Throwable cause) {
    logger.debug(message, cause);
  }
}
