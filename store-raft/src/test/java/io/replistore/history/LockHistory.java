package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.lease.LeaseId;
import io.replistore.history.Operation.Incarnation;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the users of locks and elections saw. The keys of both lie in a directory, one for each that
 * holds or waits, and the one that was created first holds.
 */
public record LockHistory(
    List<Holding> holdings,
    List<Stay> stays,
    List<Sighting> sightings,
    List<Proclamation> proclamations) {
  /** Nobody used them. */
  public static final LockHistory NONE =
      new LockHistory(List.of(), List.of(), List.of(), List.of());

  /** Below this lie the keys of all locks and elections. */
  public static final String ROOT = "/coordination/";

  /** Below this lie keys that holders of locks write, each under the condition that it holds. */
  public static final String GUARDED = "guarded/";

  /** Makes a history; everything is copied. */
  public LockHistory {
    holdings = List.copyOf(holdings);
    stays = List.copyOf(stays);
    sightings = List.copyOf(sightings);
    proclamations = List.copyOf(proclamations);
  }

  /** The same with other holdings. */
  public LockHistory withHoldings(List<Holding> changed) {
    return new LockHistory(changed, stays, sightings, proclamations);
  }

  /** The same with other stays. */
  public LockHistory withStays(List<Stay> changed) {
    return new LockHistory(holdings, changed, sightings, proclamations);
  }

  /** The same with other sightings. */
  public LockHistory withSightings(List<Sighting> changed) {
    return new LockHistory(holdings, stays, changed, proclamations);
  }

  /** The same with other proclamations. */
  public LockHistory withProclamations(List<Proclamation> changed) {
    return new LockHistory(holdings, stays, sightings, changed);
  }

  /** A name of a lock or an election, and where its keys are. */
  public record Directory(String kind, String name) {
    /** What all its keys begin with. */
    public String prefix() {
      return ROOT + kind + "/" + name + "/";
    }
  }

  /**
   * Somebody was told that it holds something.
   *
   * @param key of its own
   * @param asked before it asked
   * @param from when it was told
   * @param until before the last moment at which it was told that it still holds it
   */
  public record Holding(
      String client,
      Incarnation incarnation,
      Directory directory,
      Bytes key,
      long token,
      long asked,
      long from,
      long until) {
    /** The same with another token. */
    public Holding withToken(long other) {
      return new Holding(client, incarnation, directory, key, other, asked, from, until);
    }

    /** The same at another time. */
    public Holding at(long newRequested, long newFrom, long newUntil) {
      return new Holding(
          client, incarnation, directory, key, token, newRequested, newFrom, newUntil);
    }
  }

  /**
   * Somebody wanted one thing with a session, perhaps several times.
   *
   * @param lease of the session
   * @param ttl of the lease
   * @param waits when it waited to be told that it holds it, in vain or not
   * @param left when the session was closed
   */
  public record Stay(
      Directory directory, LeaseId lease, Duration ttl, List<Wait> waits, long left) {
    /** Makes a stay; {@code waits} is copied. */
    public Stay {
      waits = List.copyOf(waits);
    }
  }

  /** A time of waiting. */
  public record Wait(long from, long to) {}

  /**
   * Somebody was told who leads.
   *
   * @param observer whom; those of one observer are in order
   * @param asked when it asked; empty if it was told without asking, perhaps late
   * @param told when it was told
   * @param token of the leader; empty if there was none
   */
  public record Sighting(
      String observer,
      Directory directory,
      OptionalLong asked,
      long told,
      OptionalLong token,
      Bytes value) {}

  /** A leader says something of itself. */
  public record Proclamation(
      Directory directory, Bytes key, long token, Bytes value, long call, long returned, How how) {
    /** What it knows of that. */
    public enum How {
      /** It was done. */
      DONE,
      /** It was not done, and will not be. */
      REFUSED,
      /** Nobody knows. */
      UNKNOWN
    }
  }
}
