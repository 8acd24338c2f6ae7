package io.replistore.core.internal.common.tls;

/** Shared by the errors about unencrypted connections outside loopback. */
public final class Plaintext {
  /**
   * The remedy in a builder's terms. The Spring Boot starter substitutes its properties. The
   * gateway repeats the text, because it does not depend on this module.
   */
  public static final String REMEDY = "use tls, or call allowPlaintextOutsideLoopback";

  private Plaintext() {}
}
