package io.replistore.simulator.campaign.check;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Clocks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that a fenced resource is never held beyond its capacity: neither at a revision, judged by
 * guarded writes, nor at an instant, judged by {@link Fenced#isHeld}.
 */
public final class Holders {
  private final Simulation simulation;
  private final Supplier<Clocks> clocks;
  private final String resource;
  private final int capacity;
  private final List<Span> instants = new ArrayList<>();
  private final List<Span> revisions = new ArrayList<>();
  private final Set<FencingToken> released = new HashSet<>();
  private long clock;

  /** Both ends are inclusive. */
  private record Span(long token, int weight, long first, long last) {}

  public Holders(Simulation simulation, Supplier<Clocks> clocks, String resource, int capacity) {
    this.clocks = clocks;
    this.simulation = simulation;
    this.resource = resource;
    this.capacity = capacity;
  }

  /** Call this as soon as {@code held} has been granted. */
  public Holder add(Fenced held, int weight) {
    return new Holder(held, weight);
  }

  /**
   * Takes the resource from its first holder, which learns of that only after its successor may
   * have begun.
   */
  public void release(ReplicatedStore store, LockKind kind, String name) {
    Admin admin = store.coordination().admin();
    admin
        .lock(kind, name)
        .flatMap(lock -> lock.holders().stream().findFirst())
        .ifPresent(holder -> {
          released.add(holder.token());
          simulation.note("operator: releases " + resource + " with token " + holder.token());
          admin.release(kind, name, holder.token());
        });
  }

  public final class Holder {
    private final Fenced held;
    private final int weight;
    private final long granted = ++clock;
    private long firstWrite = Long.MAX_VALUE;

    private Holder(Fenced held, int weight) {
      this.held = held;
      this.weight = weight;
    }

    /** Records whether it still considers itself a holder. */
    public boolean observe() {
      long now = ++clock;
      boolean isHeld = held.isHeld();
      if (isHeld && !clocks.get().allowOverlap() && !released.contains(held.token())) {
        record(instants, new Span(held.token().value(), weight, granted, now), "isHeld");
      }
      return isHeld;
    }

    /** Makes a guarded write, even if it knows that it is no longer a holder. */
    public boolean write(ReplicatedStore store) {
      TxnResult result = store.txn().when(held.guard()).then(Op.put("/guarded", "")).commit();
      if (result.succeeded()) {
        long revision = result.revision().value();
        firstWrite = Math.min(firstWrite, revision);
        record(revisions, new Span(held.token().value(), weight, firstWrite, revision), "guard");
      }
      return result.succeeded();
    }
  }

  private void record(List<Span> spans, Span added, String judge) {
    spans.removeIf(span -> span.token == added.token);
    spans.add(added);
    for (Span span : spans) {
      Span earlier = span.token < added.token ? span : added;
      Span later = span.token < added.token ? added : span;
      if (!span.equals(added)
          && span.weight + added.weight > capacity
          && earlier.last >= later.first) {
        simulation.fail(resource + ", by " + judge + ": " + earlier + " outlasts " + later);
      }
      List<Span> atOnce =
          spans.stream().filter(one -> one.first <= span.first && span.first <= one.last).toList();
      if (atOnce.stream().mapToInt(Span::weight).sum() > capacity) {
        simulation.fail(resource + ", by " + judge + ": more than " + capacity + " in " + atOnce);
      }
    }
  }
}
