package io.replistore.spring.internal;

/** The body of an annotated method. */
public interface Job {
  void run() throws Throwable;
}
