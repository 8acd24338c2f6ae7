package io.replistore.gateway.service.members;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Txn;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.gateway.translate.ReservedKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Member metadata shared between a cluster's gateways. It is kept in the store, so all gateways
 * read the same data, also for a member that is down, without querying peers.
 */
public final class MemberMetadata {
  private static final Log log = Slf4jLog.of(MemberMetadata.class);

  /**
   * How long membership must be stable before client URLs are written. Every write consumes a
   * revision, and users who try a new cluster expect revisions to start at the first.
   */
  public static final Duration CALM = Duration.ofMinutes(10);

  private static final int RETRY_MILLIS = 5000;
  private static final Bytes BEGINNING = ReservedKeys.of("member/");

  private static final String CLIENT_URLS = "client-urls/";
  private static final String NUMBER = "number/";
  private static final String INVITED = "invited";
  private static final String WITHDRAWN = "withdrawn";

  private final ReplicatedStore store;
  private final EtcdIds identity;
  private final Duration calm;

  /**
   * The metadata in {@code store}.
   *
   * @param identity receives the member IDs
   * @param calm see {@link #CALM}
   */
  public MemberMetadata(ReplicatedStore store, EtcdIds identity, Duration calm) {
    this.store = store;
    this.identity = identity;
    this.calm = calm;
  }

  /**
   * A snapshot of the metadata.
   *
   * @param texts values by key suffix
   */
  public record Known(Map<String, String> texts) {
    /** The client URLs of {@code member}; empty if no gateway has published them. */
    List<String> clientUrls(MemberId member) {
      return MemberUrls.split(texts.get(CLIENT_URLS + member.name()));
    }

    /** The announced member that has not joined yet. */
    public Optional<Invitation> invited() {
      return Optional.ofNullable(texts.get(INVITED)).map(Invitation::parse);
    }

    boolean isWithdrawn(Invitation invitation) {
      return invitation.text().equals(texts.get(WITHDRAWN));
    }

    private Map<MemberId, Long> numbers() {
      return texts.entrySet().stream()
          .filter(text -> text.getKey().startsWith(NUMBER))
          .collect(
              Collectors.toMap(
                  text -> MemberId.of(text.getKey().substring(NUMBER.length())),
                  text -> Long.parseLong(text.getValue())));
    }
  }

  /** Reads all metadata, and passes the member IDs to the identity. */
  public Known read(UnaryOperator<RangeOptions> options) {
    Known known =
        new Known(
            store.kv().range(KeyRange.prefix(BEGINNING), options).keyValues().stream()
                .collect(Collectors.toMap(MemberMetadata::name, KeyValue::valueUtf8)));
    identity.assign(known.numbers());
    return known;
  }

  private static String name(KeyValue entry) {
    return entry.key().slice(BEGINNING.length(), entry.key().length()).utf8();
  }

  private static Bytes key(String name) {
    return BEGINNING.concat(Bytes.utf8(name));
  }

  /**
   * Reloads the member IDs on every membership change, and writes this member's client URLs after a
   * delay.
   *
   * @return close it to stop
   */
  public Subscription follow(Supplier<List<String>> urls, DelayedExecutor delayed) {
    return store
        .cluster()
        .addMembershipListener(members -> {
          delayed.in(0, () -> attempt(() -> read(o -> o.serializable()), delayed));
          delayed.in(calm.toMillis(), () -> attempt(() -> writeUrls(members, urls.get()), delayed));
        });
  }

  private static void attempt(Runnable action, DelayedExecutor delayed) {
    try {
      action.run();
    } catch (NotPermittedException e) {
      log.debug("a gateway that serves a view of the store does not publish member metadata", e);
    } catch (StoreException e) {
      log.debug("cannot exchange member metadata between gateways yet", e);
      delayed.in(RETRY_MILLIS, () -> attempt(action, delayed));
    }
  }

  /** Does nothing if the members have changed since, or if this one is alone or removed. */
  private void writeUrls(List<Member> members, List<String> urls) {
    MemberId self = store.cluster().self();
    boolean isNeeded =
        members.size() > 1
            && members.equals(store.cluster().members())
            && members.stream().anyMatch(member -> member.id().equals(self));
    if (isNeeded && !read(o -> o.serializable()).clientUrls(self).equals(urls)) {
      store.kv().put(key(CLIENT_URLS + self.name()), Bytes.utf8(String.join(",", urls)));
    }
  }

  boolean hasNumber(MemberId member, long number) {
    return Long.valueOf(number).equals(read(o -> o).numbers().get(member));
  }

  /** Gives a member the ID that it was announced with. */
  void putNumber(MemberId member, long number) {
    if (identity.id(member) == number) {
      return;
    }
    List<Op> ops = new ArrayList<>();
    ops.add(Op.put(key(NUMBER + member.name()), Bytes.utf8(Long.toString(number))));
    // The ID was assigned to another instance that could not be added.
    read(o -> o).numbers().entrySet().stream()
        .filter(other -> other.getValue() == number && !other.getKey().equals(member))
        .forEach(other -> ops.add(Op.delete(key(NUMBER + other.getKey().name()))));
    store.txn().then(ops.toArray(Op[]::new)).commit();
  }

  /** Announces a member; false if another one is pending. */
  boolean invite(Invitation invitation) {
    return store
        .txn()
        .when(Compare.notExists(key(INVITED)))
        .then(Op.put(key(INVITED), Bytes.utf8(invitation.text())))
        .commit()
        .succeeded();
  }

  /** Records that the member has joined; false if another gateway has recorded or withdrawn it. */
  boolean accept(Invitation invitation) {
    return end(invitation);
  }

  /** Withdraws an invitation; false if the member has joined. */
  boolean withdraw(Invitation invitation) {
    try {
      return end(invitation, Op.put(key(WITHDRAWN), Bytes.utf8(invitation.text())));
    } catch (NoSpaceException e) {
      return end(invitation); // a member that joins at this very moment then stays
    }
  }

  private boolean end(Invitation invitation, Op... more) {
    return txnWhile(invitation).then(Op.delete(key(INVITED))).then(more).commit().succeeded();
  }

  /** Replaces an invitation; false if the member has joined. */
  boolean replace(Invitation invitation, Invitation other) {
    return txnWhile(invitation)
        .then(Op.put(key(INVITED), Bytes.utf8(other.text())))
        .then(Op.put(key(WITHDRAWN), Bytes.utf8(invitation.text())))
        .commit()
        .succeeded();
  }

  private Txn txnWhile(Invitation invitation) {
    return store.txn().when(Compare.value(key(INVITED)).isEqualTo(invitation.text()));
  }

  /** Deletes a removed member's metadata, unless it is this member, which can no longer write. */
  public void remove(MemberId member) {
    if (member.equals(store.cluster().self())) {
      return;
    }
    try {
      store
          .txn()
          .then(Op.delete(key(NUMBER + member.name())), Op.delete(key(CLIENT_URLS + member.name())))
          .commit();
    } catch (StoreException e) {
      log.debug("cannot delete the metadata of a removed member", e);
    }
  }
}
