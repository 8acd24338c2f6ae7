package io.replistore.raft.internal.membership;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Forwards to the membership of the {@code MemberAssembly} in use. */
record ForwardingMembership(Supplier<Membership> current) implements Membership {
  @Override
  public List<Member> list() {
    return current.get().list();
  }

  @Override
  public List<Member> addLearner(MemberId id, String address) {
    return current.get().addLearner(id, address);
  }

  @Override
  public List<Member> promote(MemberId id) {
    return current.get().promote(id);
  }

  @Override
  public List<Member> add(MemberId id, String address, Duration timeout) {
    return current.get().add(id, address, timeout);
  }

  @Override
  public List<Member> remove(MemberId id) {
    return current.get().remove(id);
  }

  @Override
  public List<Member> forget(MemberId id) {
    return current.get().forget(id);
  }

  @Override
  public List<Member> replace(MemberId lost, MemberId id, String address, Duration timeout) {
    return current.get().replace(lost, id, address, timeout);
  }

  @Override
  public List<Member> changeAddress(MemberId id, String address) {
    return current.get().changeAddress(id, address);
  }

  @Override
  public Arrangement arrangement() {
    return current.get().arrangement();
  }

  @Override
  public List<Member> holdArranging() {
    return current.get().holdArranging();
  }

  @Override
  public List<Member> resumeArranging() {
    return current.get().resumeArranging();
  }

  @Override
  public void leave(Duration timeout) {
    current.get().leave(timeout);
  }
}
