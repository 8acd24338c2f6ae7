package io.replistore.api.internal;

/** The settings of the copy of Netty that gateways and clients share. */
public final class GrpcNetty {
  /** Read once, and by no other library. */
  private static final String JFR = "io.replistore.gateway.shaded.netty.jfr.enabled";

  private GrpcNetty() {}

  /** Must be called before that Netty is used. An explicit setting is honored. */
  public static void configure() {
    // Its allocators would register a listener with JFR, which then retains the class loader.
    if (System.getProperty(JFR) == null) {
      System.setProperty(JFR, "false");
    }
  }
}
