package io.replistore.raft.internal.membership;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import java.time.Duration;
import java.util.List;

/** For tests that change no members. */
final class NoMembership implements Membership {
  @Override
  public List<Member> list() {
    throw new AssertionError("nobody asks");
  }

  @Override
  public List<Member> addLearner(MemberId id, String address) {
    throw new AssertionError("nobody asks");
  }

  @Override
  public List<Member> promote(MemberId id) {
    throw new AssertionError("nobody asks");
  }

  @Override
  public List<Member> add(MemberId id, String address, Duration timeout) {
    throw new AssertionError("nobody asks");
  }

  @Override
  public List<Member> remove(MemberId id) {
    throw new AssertionError("nobody asks");
  }

  @Override
  public List<Member> replace(MemberId lost, MemberId id, String address, Duration timeout) {
    throw new AssertionError("nobody asks");
  }

  @Override
  public List<Member> changeAddress(MemberId id, String address) {
    throw new AssertionError("nobody asks");
  }
}
