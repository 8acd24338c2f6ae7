package io.replistore.raft.internal.io.jraft.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PromisesTest {
  private static final long TERM = 3;
  private static final long COMMITTED = 6;
  private static final Message PLAIN =
      AppendEntriesResponse.newBuilder().setTerm(TERM).setSuccess(true).build();
  private static final List<PeerId> FOLLOWERS = List.of(new PeerId("b", 1), new PeerId("c", 1));

  private final Promises promises = new Promises();
  private final Set<String> lagging = new HashSet<>();
  private final Set<String> disconnected = new HashSet<>();

  /** Each promise, with the index that reads had to cover when it was sent. */
  private final List<String> sent = new ArrayList<>();

  PromisesTest() {
    promises.sendTo(
        new Promises.Followers() {
          @Override
          public boolean isPrompt(PeerId follower, long committedIndex) {
            return !lagging.contains(follower.getIp());
          }

          @Override
          public boolean promise(PeerId to, LogId entry) {
            return !disconnected.contains(to.getIp())
                && sent.add(to.getIp() + entry.getIndex() + "/" + promises.newestIndex(TERM));
          }
        });
    promises.onHeartbeatResponse(MemberId.of("b"), PromiseTag.addTo(PLAIN, null));
    promises.onHeartbeatResponse(MemberId.of("c"), PromiseTag.addTo(PLAIN, null));
  }

  private void appendAndSync(long index) {
    promises.onAppend(new LogId(index, TERM), FOLLOWERS);
    promises.onSynced(index, COMMITTED);
  }

  private void decline(String member, long term, long first, long last) {
    promises.onHeartbeatResponse(
        MemberId.of(member), PromiseTag.addTo(PLAIN, new HeldPromise.Declined(term, first, last)));
  }

  @Test
  void onSynced_sendsOnlyWhatIsSynced_afterReadsCoverIt() {
    promises.onAppend(new LogId(7, TERM), FOLLOWERS);
    promises.onAppend(new LogId(8, TERM), FOLLOWERS);
    promises.onSynced(6, COMMITTED);
    assertThat(promises.newestIndex(TERM)).isZero();

    promises.onSynced(7, COMMITTED);

    assertThat(sent).containsExactly("b7/7", "c7/7");
    assertThat(promises.newestIndex(TERM + 1)).isZero();
  }

  @Test
  void followerRolledBack_getsNoMorePromises() {
    promises.onHeartbeatResponse(MemberId.of("b"), PLAIN);

    appendAndSync(7);

    assertThat(sent).containsExactly("c7/7");
  }

  @Test
  void followerBehind_getsNoPromise() {
    lagging.add("c");

    appendAndSync(7);

    assertThat(sent).containsExactly("b7/7");
  }

  @Test
  void reads_followerDisconnects_coverOnlyThePromisesThatWereSent() {
    lagging.add("b");
    appendAndSync(7);
    disconnected.add("c");

    appendAndSync(8);

    assertThat(promises.newestIndex(TERM)).isEqualTo(7);
  }

  @Test
  void onStepDown_dropsUnsyncedPromises() {
    promises.onAppend(new LogId(7, TERM), FOLLOWERS);

    promises.onStepDown();
    promises.onSynced(7, COMMITTED);

    assertThat(sent).isEmpty();
  }

  @Test
  void reads_coverAPromise_untilEachOfItsFollowersHasDeclinedIt() {
    appendAndSync(7);
    appendAndSync(8);

    decline("b", TERM, 7, 8);
    decline("c", TERM - 1, 7, 8);
    assertThat(promises.newestIndex(TERM)).isEqualTo(8);

    decline("c", TERM, 8, 8); // An earlier process of c may have used the promise for 7.
    assertThat(promises.newestIndex(TERM)).isEqualTo(7);
  }
}
