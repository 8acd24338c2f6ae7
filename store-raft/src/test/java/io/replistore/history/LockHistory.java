package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.lease.LeaseId;
import io.replistore.history.Operation.Incarnation;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the users of locks and elections saw. Each lock or election has a directory with one key per
 * holder or waiter, and the oldest key is the holder.
 */
public record LockHistory(
    List<Holding> holdings,
    List<Stay> stays,
    List<Sighting> sightings,
    List<Proclamation> proclamations) {
  /** The history of a run without locks or elections. */
  public static final LockHistory NONE =
      new LockHistory(List.of(), List.of(), List.of(), List.of());

  /** The prefix of all locks and elections. */
  public static final String ROOT = "/coordination/";

  /** The prefix of the keys that lock holders write, each guarded by the lock. */
  public static final String GUARDED = "guarded/";

  public LockHistory {
    holdings = List.copyOf(holdings);
    stays = List.copyOf(stays);
    sightings = List.copyOf(sightings);
    proclamations = List.copyOf(proclamations);
  }

  public LockHistory withHoldings(List<Holding> changed) {
    return new LockHistory(changed, stays, sightings, proclamations);
  }

  public LockHistory withStays(List<Stay> changed) {
    return new LockHistory(holdings, changed, sightings, proclamations);
  }

  public LockHistory withSightings(List<Sighting> changed) {
    return new LockHistory(holdings, stays, changed, proclamations);
  }

  public LockHistory withProclamations(List<Proclamation> changed) {
    return new LockHistory(holdings, stays, sightings, changed);
  }

  /** The name of a lock or an election, and the location of its keys. */
  public record Directory(String kind, String name) {
    public String prefix() {
      return ROOT + kind + "/" + name + "/";
    }
  }

  /**
   * A period in which a client believed that it held a lock or leadership.
   *
   * @param key the client's own key
   * @param requested just before the request
   * @param from when the acquisition returned
   * @param until just before the last confirmation that it was still held
   */
  public record Holding(
      String client,
      Incarnation incarnation,
      Directory directory,
      Bytes key,
      long token,
      long requested,
      long from,
      long until) {
    public Holding withToken(long other) {
      return new Holding(client, incarnation, directory, key, other, requested, from, until);
    }

    public Holding at(long newRequested, long newFrom, long newUntil) {
      return new Holding(
          client, incarnation, directory, key, token, newRequested, newFrom, newUntil);
    }
  }

  /**
   * A session's attempts to acquire one lock or leadership.
   *
   * @param lease of the session
   * @param ttl of the lease
   * @param waits when it waited to acquire, successfully or not
   * @param left when the session was closed
   */
  public record Stay(
      Directory directory, LeaseId lease, Duration ttl, List<Wait> waits, long left) {
    public Stay {
      waits = List.copyOf(waits);
    }
  }

  public record Wait(long from, long to) {}

  /**
   * An observation of the leader.
   *
   * @param observer the observing client; its sightings are in order
   * @param requested when it sent the query; empty for a notification, which may be late
   * @param received when it got the result
   * @param token of the leader; empty if there was none
   */
  public record Sighting(
      String observer,
      Directory directory,
      OptionalLong requested,
      long received,
      OptionalLong token,
      Bytes value) {}

  /** A value that a leader has proclaimed. */
  public record Proclamation(
      Directory directory, Bytes key, long token, Bytes value, long call, long returned, How how) {
    /** The outcome, as far as the leader knows. */
    public enum How {
      /** It was applied. */
      DONE,
      /** It was not applied, and never will be. */
      REJECTED,
      /** It may have been applied. */
      UNKNOWN
    }
  }
}
