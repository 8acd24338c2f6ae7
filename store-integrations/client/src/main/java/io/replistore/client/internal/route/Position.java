package io.replistore.client.internal.route;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How far this client has seen the cluster's history. Written on the loop, and read by any thread.
 */
public final class Position implements StoreIdentity {
  private static final Log log = Slf4jLog.of(Position.class);

  private final RevisionAges ages;
  private final List<Runnable> resetListeners = new CopyOnWriteArrayList<>();
  private final Map<Long, MemberId> names = new ConcurrentHashMap<>();
  private volatile ClusterIdentity cluster = ClusterIdentity.NONE;
  private volatile String namespace = "";
  private volatile long revision;
  private volatile long term;
  private final AtomicLong epoch = new AtomicLong();

  /** The position at which a request was sent. */
  record Floor(long epoch, long revision) {}

  public Position(RevisionAges ages) {
    this.ages = ages;
  }

  /** The highest revision seen; 0 before the first response. */
  public long revision() {
    return revision;
  }

  public Term term() {
    return new Term(term);
  }

  /** 0 before the first response. */
  public long clusterId() {
    return cluster.id();
  }

  @Override
  public long history() {
    return cluster.mostSpecific();
  }

  @Override
  public String namespace() {
    return namespace;
  }

  void setNamespace(String served) {
    namespace = served;
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  /** Increases when the history is replaced. Revisions of different epochs are not comparable. */
  public long epoch() {
    return epoch.get();
  }

  /** Calls {@code listener} on the loop after each change of the epoch. */
  public void onReset(Runnable listener) {
    resetListeners.add(listener);
  }

  Floor floor() {
    return new Floor(epoch(), revision);
  }

  /** Records a committed revision of the current epoch. */
  public void advance(long seen) {
    revision = Math.max(revision, seen);
  }

  /** Records the header of a response to a request that was sent at {@code floor}. */
  void observe(ResponseHeader header, Floor floor, boolean isLinearizable) {
    if (floor.epoch() != epoch()) {
      return;
    }
    if (isLinearizable && header.getRevision() < floor.revision()) {
      reset(
          header,
          "its revision has gone back from " + floor.revision() + " to " + header.getRevision());
    } else {
      advance(header.getRevision());
      term = Math.max(term, header.getRaftTerm());
    }
  }

  /** Records the probe of an endpoint that gets the traffic. */
  void observeProbe(
      ClusterIdentity of, ResponseHeader header, Floor floor, boolean isLinearizable) {
    if (cluster.isKnown() && !cluster.mayBe(of)) {
      reset(header, "its cluster ID has changed from " + cluster);
    }
    if (!cluster.covers(of)) {
      cluster = of;
    }
    observe(header, floor, isLinearizable);
    ages.record(revision);
  }

  private void reset(ResponseHeader header, String evidence) {
    log.warn(
        "the cluster was restored or replaced; sessions end and watchers must list again reason=\"{}\"",
        evidence);
    epoch.incrementAndGet();
    revision = header.getRevision();
    term = header.getRaftTerm();
    ages.limitTo(revision);
    resetListeners.forEach(Runnable::run);
  }

  /** The name of a member, or its hexadecimal ID until that is known. */
  public MemberId nameOf(long member) {
    return names.computeIfAbsent(member, id -> MemberId.of(Long.toHexString(id)));
  }

  /** Sets the names of all members. */
  public void name(Map<Long, MemberId> members) {
    names.putAll(members);
    names.keySet().retainAll(members.keySet());
  }

  public Header header(ResponseHeader header) {
    return header(header, 0);
  }

  /** The header of a result, with a revision of at least {@code atLeast}. */
  public Header header(ResponseHeader header, long atLeast) {
    return new Header(
        nameOf(header.getMemberId()),
        Revision.of(Math.max(atLeast, header.getRevision())),
        new Term(header.getRaftTerm()));
  }
}
