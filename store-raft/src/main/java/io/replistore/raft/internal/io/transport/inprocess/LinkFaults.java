package io.replistore.raft.internal.io.transport.inprocess;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** The faults of a network, by sender and receiver. */
final class LinkFaults {
  private final Random random;

  @GuardedBy("this")
  private final Map<Link, LinkFault> links = new HashMap<>();

  @GuardedBy("this")
  private final Set<String> isolated = new HashSet<>();

  @GuardedBy("this")
  private final Set<String> frozen = new HashSet<>();

  private record Link(String from, String to) {}

  /** What happens to a frame. */
  private record LinkFault(boolean isCut, double loss, long delayMin, long delayMax) {
    static final LinkFault NONE = new LinkFault(false, 0, 0, 0);
  }

  LinkFaults(long seed) {
    random = new Random(seed);
  }

  @GuardedBy("this")
  private LinkFault get(String from, String to) {
    return links.getOrDefault(new Link(from, to), LinkFault.NONE);
  }

  @GuardedBy("this")
  private void set(String from, String to, LinkFault fault) {
    links.put(new Link(from, to), fault);
  }

  synchronized void cut(String from, String to) {
    LinkFault f = get(from, to);
    set(from, to, new LinkFault(true, f.loss, f.delayMin, f.delayMax));
  }

  synchronized void isolate(String member) {
    isolated.add(member);
  }

  synchronized void lose(String from, String to, double probability) {
    LinkFault f = get(from, to);
    set(from, to, new LinkFault(f.isCut, probability, f.delayMin, f.delayMax));
  }

  synchronized void delay(String from, String to, Duration min, Duration max) {
    LinkFault f = get(from, to);
    set(from, to, new LinkFault(f.isCut, f.loss, min.toNanos(), max.toNanos()));
  }

  synchronized void freeze(String member) {
    frozen.add(member);
  }

  synchronized void thaw(String member) {
    frozen.remove(member);
  }

  /** Ends all faults, except that frozen members stay frozen. */
  synchronized void clear() {
    links.clear();
    isolated.clear();
  }

  synchronized boolean isCut(String from, String to) {
    boolean isApart = isolated.contains(from) || isolated.contains(to);
    return (isApart && !from.equals(to)) || get(from, to).isCut;
  }

  /** Whether a frame that is sent now is lost. */
  synchronized boolean loses(String from, String to) {
    double loss = get(from, to).loss;
    return isCut(from, to) || (loss > 0 && random.nextDouble() < loss);
  }

  /** How long a frame that is sent now takes. */
  synchronized long delayNanos(String from, String to) {
    LinkFault f = get(from, to);
    return f.delayMax > f.delayMin
        ? f.delayMin + (long) (random.nextDouble() * (f.delayMax - f.delayMin))
        : f.delayMin;
  }

  synchronized boolean isFrozen(String from, String to) {
    return frozen.contains(from) || frozen.contains(to);
  }
}
