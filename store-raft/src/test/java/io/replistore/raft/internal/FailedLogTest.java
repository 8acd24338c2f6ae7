package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.Connection;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcContext;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.shaded.protobuf.ByteString;
import io.replistore.raft.shaded.protobuf.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower's disk stalls and then fails the log write. */
class FailedLogTest {
  @TempDir Path root;

  /** Completes when the disk fails. */
  private final CompletableFuture<Void> failure = new CompletableFuture<>();

  /** Completes when the write that will fail has started. */
  private final CompletableFuture<Void> writing = new CompletableFuture<>();

  private volatile boolean isHeld;

  private final List<Object> responses = new CopyOnWriteArrayList<>();

  /** The leader gets no response and resends its entries. */
  @Test
  void append_writeFailsAfterEntriesWereResent_acknowledgesNeither() {
    RaftMember member = open();
    try {
      member.store().kv().put("k", "v");
      AppendEntriesRequest request = entryOfAnotherLeader(member);
      isHeld = true;
      append(member, request);
      writing.join();
      append(member, request);
      failure.complete(null);

      await().until(() -> responses.size() == 2);
      assertThat(responses)
          .noneMatch(a -> a instanceof AppendEntriesResponse appended && appended.getSuccess());
    } finally {
      failure.complete(null);
      member.store().close();
    }
  }

  /** A vote waits until the log is written. */
  @Test
  void vote_concurrentWriteFails_respondsWithAnError() {
    RaftMember member = open();
    try {
      member.store().kv().put("k", "v");
      AppendEntriesRequest request = entryOfAnotherLeader(member);
      isHeld = true;
      append(member, request);
      writing.join();
      CompletableFuture<Message> response = new CompletableFuture<>();
      Thread voter = new Thread(() -> response.complete(vote(member, request.getTerm() + 1)));
      voter.setDaemon(true);
      voter.start();
      await().until(() -> voter.getState() == Thread.State.WAITING);
      failure.complete(null);

      await().until(response::isDone);
      assertThat(response.join()).isInstanceOf(ErrorResponse.class);
    } finally {
      failure.complete(null);
      member.store().close();
    }
  }

  private static Message vote(RaftMember member, long term) {
    return member
        .node()
        .get()
        .node()
        .handleRequestVoteRequest(
            RequestVoteRequest.newBuilder()
                .setGroupId("failed-log")
                .setServerId("b:1")
                .setPeerId("a:1")
                .setTerm(term)
                .setLastLogIndex(Long.MAX_VALUE)
                .setLastLogTerm(term)
                .setPreVote(false)
                .build());
  }

  private RaftMember open() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("failed-log")
            .self("a", "127.0.0.1:1")
            .dataDirectory(root)
            .electionTimeout(Duration.ofSeconds(30))
            .build();
    MemberDisk disk =
        replaced(MemberDisk.class, new MemoryDisk(root), JRaftServiceFactory.class, this::failing);
    return RaftMember.open(
        config, MemberEnvironment.on(disk, new InProcessNetwork(1), new PauseGate()));
  }

  private JRaftServiceFactory failing(JRaftServiceFactory storages) {
    return replaced(JRaftServiceFactory.class, storages, LogStorage.class, this::failing);
  }

  private LogStorage failing(LogStorage log) {
    return Proxies.of(
        LogStorage.class,
        log,
        (method, args) -> {
          if (isHeld && method.getName().equals("appendEntries")) {
            writing.complete(null);
            failure.join();
            return 0;
          }
          return Proxies.call(log, method, args);
        });
  }

  /** A proxy for {@code target} that replaces its results of one type. */
  private static <T, P> T replaced(
      Class<T> type, T target, Class<P> part, UnaryOperator<P> replacement) {
    return Proxies.of(
        type,
        target,
        (method, args) -> {
          Object response = Proxies.call(target, method, args);
          return part.isInstance(response) ? replacement.apply(part.cast(response)) : response;
        });
  }

  private static AppendEntriesRequest entryOfAnotherLeader(RaftMember member) {
    JRaftNode node = member.node().get();
    long term = node.node().currentTerm();
    // As a leader, the member could append entries of its own at any time.
    assertThat(vote(member, term + 1))
        .isInstanceOfSatisfying(
            RequestVoteResponse.class, vote -> assertThat(vote.getGranted()).isTrue());
    long last = node.progress().lastIndex();
    ByteString data = ByteString.copyFromUtf8("entry");
    return AppendEntriesRequest.newBuilder()
        .setGroupId("failed-log")
        .setServerId("b:1")
        .setPeerId("a:1")
        .setTerm(term + 1)
        .setPrevLogIndex(last)
        .setPrevLogTerm(node.progress().termOf(last))
        .setCommittedIndex(0)
        .addEntries(
            EntryMeta.newBuilder()
                .setTerm(term + 1)
                .setType(EntryType.ENTRY_TYPE_DATA)
                .setDataLen(data.size()))
        .setData(data)
        .build();
  }

  private void append(RaftMember member, AppendEntriesRequest request) {
    Object response =
        member
            .node()
            .get()
            .node()
            .handleAppendEntriesRequest(request, new RpcRequestClosure(new Requester()));
    assertThat(response).as("a response before anything is written").isNull();
  }

  private final class Requester implements RpcContext {
    @Override
    public void sendResponse(Object response) {
      responses.add(response);
    }

    @Override
    public Connection getConnection() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String getRemoteAddress() {
      return "b";
    }
  }
}
