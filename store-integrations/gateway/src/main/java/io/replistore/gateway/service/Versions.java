package io.replistore.gateway.service;

/**
 * The etcd versions that the gateway reports. Clients use them for feature detection; some parse
 * only digits and dots.
 */
public final class Versions {
  public static final String SERVER = "3.7.0";

  public static final String CLUSTER = "3.7.0";

  /** The cluster version without the patch number. */
  public static final String CLUSTER_MINOR = "3.7";

  private Versions() {}
}
