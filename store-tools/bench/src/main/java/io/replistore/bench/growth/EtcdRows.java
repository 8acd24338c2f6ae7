package io.replistore.bench.growth;

import static io.replistore.bench.growth.Keys.ALL;
import static io.replistore.bench.growth.Keys.VALUE;
import static io.replistore.bench.growth.Keys.key;
import static io.replistore.bench.growth.Row.expect;
import static io.replistore.bench.growth.Row.one;
import static io.replistore.bench.growth.Site.await;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** The rows of etcd's protocol, with jetcd. */
final class EtcdRows {
  private static final ByteSequence DATA = bytes(VALUE);

  private EtcdRows() {}

  static void keys(Site s) {
    Keys keys = s.keys();
    Client etcd =
        s.closing(
            Client.builder().endpoints(s.deployment.url()).maxInboundMessageSize(1 << 28).build());
    KV kv = etcd.getKVClient();
    int part = s.size / 50;
    for (long revision : List.of(0L, keys.old().value())) {
      String age = revision == 0 ? "" : ", old";
      Supplier<GetOption.Builder> at = () -> GetOption.builder().withRevision(revision);
      s.row(
          "get" + age,
          () -> expect(1, kv.get(bytes(keys.spread(s.next())), at.get().build()).get().getCount()));
      s.row(
          "count again" + age,
          () -> one(range(kv, ALL, at.get().withCountOnly(true)).getCount() == s.size));
      for (GetOption.SortOrder order :
          List.of(GetOption.SortOrder.ASCEND, GetOption.SortOrder.DESCEND)) {
        boolean isDown = order == GetOption.SortOrder.DESCEND;
        String how = (isDown ? ", descending" : "") + age;
        s.row(
            "range of 2 %" + how,
            () ->
                expect(
                    part,
                    range(kv, keys.first(part), at.get().withSortOrder(order)).getKvs().size()));
        s.row(
            "pages" + how,
            KeyRows.pages(
                isDown,
                rest ->
                    range(kv, rest, at.get().withSortOrder(order).withLimit(100)).getKvs().stream()
                        .map(entry -> Bytes.of(entry.getKey().getBytes()))
                        .toList()));
      }
    }
    GetOption.Builder top =
        GetOption.builder()
            .withSortField(GetOption.SortTarget.VALUE)
            .withSortOrder(GetOption.SortOrder.DESCEND)
            .withLimit(10);
    s.growing(
        "top 10 by value",
        KeyRows.SORTS,
        () -> expect(10, range(kv, keys.first(part), top).getKvs().size()));
    ByteSequence first = bytes(key(0));
    Cmp same = new Cmp(first, Cmp.Op.EQUAL, CmpTarget.value(DATA));
    s.row(
        "compare and swap",
        () ->
            one(
                kv.txn()
                    .If(same)
                    .Then(Op.put(first, DATA, PutOption.DEFAULT))
                    .commit()
                    .get()
                    .isSucceeded()));
    s.row(
        "put and delete",
        () -> {
          kv.put(first.concat(first), DATA).get();
          return expect(1, kv.delete(first.concat(first)).get().getDeleted());
        });
    s.row("resume a prefix of 1,100 keys", () -> replay(etcd, "/quiet/", keys.start(), 1));
    s.row("replay a prefix", () -> replay(etcd, "/leased/", keys.old(), s.size / 10));
    Lease leases = etcd.getLeaseClient();
    long large = keys.lease().value();
    LeaseOption withKeys = LeaseOption.builder().withAttachedKeys().build();
    s.row("TTL", () -> one(leases.timeToLive(large, LeaseOption.DEFAULT).get().getTTL() > 0));
    s.row(
        "TTL with keys",
        () -> expect(s.size / 10, leases.timeToLive(large, withKeys).get().getKeys().size()));
    s.row("keep alive", () -> one(leases.keepAliveOnce(large).get().getTTL() > 0));
    s.row(
        "lock",
        () -> {
          ByteSequence held = etcd.getLockClient().lock(bytes("/lock"), large).get().getKey();
          etcd.getLockClient().unlock(held).get();
          return one(held.startsWith(bytes("/lock/")));
        });
  }

  private static GetResponse range(KV kv, KeyRange range, GetOption.Builder options) {
    ByteSequence end =
        ByteSequence.from(Objects.requireNonNull(range.endExclusive()).toByteArray());
    return kv.get(ByteSequence.from(range.start().toByteArray()), options.withRange(end).build())
        .join();
  }

  private static long replay(Client etcd, String prefix, Revision from, int count)
      throws InterruptedException {
    Semaphore events = new Semaphore(0);
    WatchOption options = WatchOption.builder().isPrefix(true).withRevision(from.value()).build();
    try (var _ =
        etcd.getWatchClient()
            .watch(
                bytes(prefix), options, response -> events.release(response.getEvents().size()))) {
      return await(events, count);
    }
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }
}
