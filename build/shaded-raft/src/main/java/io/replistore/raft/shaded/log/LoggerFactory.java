package io.replistore.raft.shaded.log;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;

/**
 * Replaces slf4j's class of this name for all libraries in this jar; see the relocations in the
 * pom. Their loggers log at debug level at most, because the store itself logs what an operator
 * must know, once.
 */
public final class LoggerFactory {
  private static final MethodHandle SLF4J = slf4j();

  private LoggerFactory() {}

  /**
   * Looks up the real class by a name in two parts, because a complete name would be relocated too.
   */
  private static MethodHandle slf4j() {
    try {
      Class<?> real = Class.forName(Logger.class.getPackageName() + ".LoggerFactory");
      return MethodHandles.publicLookup()
          .findStatic(real, "getLogger", MethodType.methodType(Logger.class, String.class));
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  public static Logger getLogger(Class<?> type) {
    return getLogger(type.getName());
  }

  public static Logger getLogger(String name) {
    try {
      return new DetailLogger((Logger) SLF4J.invokeExact(name));
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  public static ILoggerFactory getILoggerFactory() {
    return LoggerFactory::getLogger;
  }
}
