package io.replistore.bench.growth;

import static io.replistore.bench.growth.Keys.ALL;
import static io.replistore.bench.growth.Keys.VALUE;
import static io.replistore.bench.growth.Keys.key;
import static io.replistore.bench.growth.Row.expect;
import static io.replistore.bench.growth.Row.one;
import static io.replistore.bench.growth.Site.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The rows of watches, and of the recipes that follow a range. */
final class WatchRows {
  private WatchRows() {}

  static void watches(Site s) {
    Keys keys = s.keys();
    KeyValueStore kv = s.store.kv();
    s.row("resume a key", () -> replay(s, KeyRange.single(Keys.CHANGED), keys.start(), 1));
    s.row("resume a prefix of 1,100 keys", () -> replay(s, Keys.QUIET, keys.start(), 1));
    s.row(
        "resume all keys at the last put",
        () -> replay(s, ALL, kv.put(key(0), VALUE).revision(), 1));
    s.row("replay a prefix", () -> replay(s, KeyRange.prefix("/leased/"), keys.old(), s.size / 10));
    int watchers = s.size / 400;
    Semaphore events = new Semaphore(0);
    for (int i = 0; i < watchers; i++) {
      s.closing(
          s.store
              .watch()
              .key(key("/watched/", i), signal -> events.release(signal.events().size())));
      s.closing(
          s.store.watch().prefix("/shared/", signal -> events.release(signal.events().size())));
    }
    s.row(
        "put for one of many watchers",
        () -> {
          kv.put(key("/watched/", 0), VALUE);
          return await(events, 1);
        });
    s.row(
        "put for all watchers",
        () -> {
          kv.put("/shared/key", VALUE);
          return await(events, watchers);
        });
  }

  static long replay(Site s, KeyRange range, Revision from, int count) throws InterruptedException {
    Semaphore events = new Semaphore(0);
    try (var _ =
        s.store
            .watch()
            .watch(range, o -> o.from(from), signal -> events.release(signal.events().size()))) {
      return await(events, count);
    }
  }

  static void views(Site s) throws InterruptedException {
    Keys.fill(s.member, "/keys/", s.size, o -> o);
    s.row(
        "load",
        () -> {
          try (LiveView view = s.store.watch().view(ALL)) {
            return expect(s.size, view.ready().get().size());
          }
        });
    LiveView view = s.closing(s.store.watch().view(ALL));
    Semaphore changes = new Semaphore(0);
    view.ready().join();
    view.addListener(update -> changes.release(update.changes().size()));
    await(changes, s.size); // The first update has the whole content.
    s.row(
        "change",
        () -> {
          s.store.kv().put(key(0), "" + s.next());
          return await(changes, 1);
        });
    s.row(
        "last 10",
        () ->
            expect(
                10,
                view.snapshot().asMap().descendingMap().keySet().stream()
                    .limit(10)
                    .toList()
                    .size()));
    s.row(
        "size of a part",
        () -> one(view.snapshot().asMap().tailMap(Bytes.utf8(key(1))).size() == s.size - 1));
  }

  static void topics(Site s) {
    Topic<String> topic =
        s.store.coordination().topic("news", Codec.utf8(), o -> o.messagesMax(s.size));
    for (int i = 0; i < s.size; i += 50) {
      topic.publishAll(Collections.nCopies(50, VALUE));
    }
    s.row("replay", () -> receive(topic, TopicStart.oldest(), s.size));
    s.row("publish to a full topic", () -> one(topic.publish(VALUE).value() > 0));
    s.row("publish and resume", () -> receive(topic, TopicStart.from(topic.publish(VALUE)), 1));
  }

  private static long receive(Topic<String> topic, TopicStart start, int count)
      throws InterruptedException {
    Semaphore messages = new Semaphore(0);
    TopicListener<String> listener =
        new TopicListener<>() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            messages.release(batch.messages().size());
          }

          @Override
          public void onGap(TopicGap gap) {}
        };
    try (var _ = topic.subscribe(start, listener)) {
      return await(messages, count);
    }
  }

  /** The reader returns all values, so these are the result. */
  static void config(Site s) {
    Keys.fill(s.member, "config/", s.size, o -> o);
    ConfigReader<List<String>> reader =
        values -> values.names().stream().map(name -> values.text(name, "")).toList();
    ConfigView<List<String>> config = s.closing(s.store.coordination().config("config/", reader));
    Admin admin = s.store.coordination().admin();
    s.row("read", () -> one(config.value().size() == s.size));
    s.row(
        "put",
        () -> {
          config.await(s.store.kv().put(key("config/", 0), "" + s.next()).revision()).get();
          return expect(s.size, config.value().size());
        });
    s.row(
        "change",
        () ->
            expect(
                s.size, config.change(edit -> edit.put(key("", 0), "" + s.next())).value().size()));
    s.row("Admin.settings", () -> expect(s.size, admin.settings("config/").size()));
    String unrecorded =
        "it compares all values with the history's digest, to find unrecorded changes";
    s.growing("Admin.history", unrecorded, () -> one(!admin.history("config/").isEmpty()));
    s.growing(
        "Admin.configurations", unrecorded, () -> expect(1, admin.configurations().items().size()));
  }
}
