package io.replistore.api.internal;

/**
 * The names of the gRPC metadata with which clients and gateways extend etcd's protocol. The values
 * must not change, because different releases exchange them. Only for Replistore's own modules.
 */
public final class ExtensionNames {
  /** What precedes each name in a metadata key. */
  public static final String PREFIX = "replistore-";

  /** Asks for a ticket, with which the ID of a write begins. */
  public static final String TICKET = "ticket";

  /** Replies with the cluster ID and the history to a request for a ticket. */
  public static final String CLUSTER = "cluster";

  /** Replies to a request for a ticket with a hash of the prefix, if a namespace is served. */
  public static final String NAMESPACE = "namespace";

  /** The ID of a write that the client may retry. */
  public static final String WRITE_ID = "write-id";

  /** Replies with what a failed attempt proves about a write with an ID. */
  public static final String OUTCOME = "outcome";

  /** Lets a lease grant or a transaction exceed the quota. */
  public static final String RESERVE = "reserve";

  /** Lets a put carry its key's TTL. */
  public static final String KEY_TTL = "key-ttl";

  /** Lets the count of a range end with the first entry beyond the limit. */
  public static final String UNCOUNTED = "uncounted";

  /** Asks for the newest revision of an age in milliseconds. */
  public static final String OLDER_THAN = "older-than";

  /** Asks for the sampled ages of the revisions above the given one. */
  public static final String AGES_AFTER = "ages-after";

  /** Asks for quota usage, grouped below a prefix of the given length. */
  public static final String USAGE = "usage";

  /** Asks for the {@link QuotaUse}. */
  public static final String QUOTA = "quota";

  /** Replies with the limit at which a request was rejected. */
  public static final String LIMIT = "limit";

  /**
   * In a probe, asks for this reply to all calls of its connection once the gateway is about to
   * stop.
   */
  public static final String STOPPING = "stopping";

  /** In a probe, asks for this reply if the gateway's member is not ready. */
  public static final String UNREADY = "unready";

  /** In a probe, asks for this reply if the gateway's member has a slow disk. */
  public static final String SLOW = "slow";

  private ExtensionNames() {}
}
