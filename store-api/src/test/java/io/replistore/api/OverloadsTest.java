package io.replistore.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.maintenance.Maintenance;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** An overload without options passes its arguments and the default options to the full method. */
class OverloadsTest {
  private static final Bytes KEY = Bytes.utf8("größe");

  private final List<List<Object>> calls = new ArrayList<>();

  @Test
  void adminLists_requestTheFirstPage() {
    Admin admin = recording(Admin.class, PageOptions.DEFAULT);

    admin.locks(LockKind.ELECTION);
    admin.partitionGroups();
    admin.jobs();
    admin.queues(QueueKind.DELAY);
    admin.claims(QueueKind.DELAY, "mail");
    admin.deadLetters(QueueKind.PRIORITY, "mail");
    admin.configurations();

    assertThat(calls)
        .containsExactly(
            List.of("locks", LockKind.ELECTION),
            List.of("partitionGroups"),
            List.of("jobs"),
            List.of("queues", QueueKind.DELAY),
            List.of("claims", QueueKind.DELAY, "mail"),
            List.of("deadLetters", QueueKind.PRIORITY, "mail"),
            List.of("configurations"));
  }

  /** A reference to an overloaded method is inexact, so the compiler infers less from it. */
  @Test
  void adminLists_stillCompileAsMethodReferences() {
    Admin admin = recording(Admin.class, PageOptions.DEFAULT);

    assertThat(names(page(admin::jobs), job -> job.name())).isEmpty();
    assertThat(
            names(
                page(List.of(QueueKind.FIFO), admin::queues, QueueStatus::name),
                queue -> queue.name()))
        .isEmpty();
    assertThat(
            names(
                page(List.of(admin), Admin::partitionGroups, group -> group.name()),
                group -> group.name()))
        .isEmpty();
  }

  @Test
  void touch_encodesTheKeyAsUtf8() {
    KeyValueStore kv = recording(KeyValueStore.class, PutOptions.DEFAULT);
    AsyncKeyValueStore async = recording(AsyncKeyValueStore.class, PutOptions.DEFAULT);

    kv.touch(KEY.utf8(), o -> o);
    async.touch(KEY.utf8(), o -> o).join();

    assertThat(calls).hasSize(2).containsOnly(List.of("touch", KEY));
    assertThat(Op.touch(KEY.utf8(), o -> o)).isEqualTo(Op.touch(KEY, o -> o));
  }

  @Test
  void put_textKeyAndBytes_encodesOnlyTheKey() {
    Bytes value = Bytes.of((byte) 0xff);
    UnaryOperator<PutOptions> options = PutOptions::withPrevious;
    PutOptions chosen = options.apply(PutOptions.DEFAULT);

    recording(KeyValueStore.class, PutOptions.DEFAULT).put(KEY.utf8(), value);
    recording(AsyncKeyValueStore.class, PutOptions.DEFAULT).put(KEY.utf8(), value).join();

    assertThat(calls).hasSize(2).containsOnly(List.of("put", KEY, value));
    assertThat(Op.put(KEY.utf8(), value)).isEqualTo(new Op.Put(KEY, value, PutOptions.DEFAULT));
    assertThat(Op.put(KEY.utf8(), value, options)).isEqualTo(new Op.Put(KEY, value, chosen));
  }

  @Test
  void asyncCompact_usesTheDefaultOptions() {
    recording(AsyncKeyValueStore.class, CompactOptions.DEFAULT).compact(Revision.of(7)).join();

    assertThat(calls).containsExactly(List.of("compact", Revision.of(7)));
  }

  @Test
  void scheduleBackups_usesTheDefaultSchedule() {
    BackupTarget target = proxy(BackupTarget.class, (self, method, arguments) -> "target");

    recording(Maintenance.class, BackupSchedule.DEFAULT).scheduleBackups(target);

    assertThat(calls).hasToString("[[scheduleBackups, target]]");
  }

  /** Records each call that has options, and checks that they leave the defaults unchanged. */
  @SuppressWarnings("unchecked")
  private <T> T recording(Class<T> type, Object defaults) {
    return proxy(
        type,
        (self, method, arguments) -> {
          int last = method.getParameterCount() - 1;
          if (last < 0
              || !(arguments[last] instanceof UnaryOperator)
              || arguments[0] instanceof String) {
            return InvocationHandler.invokeDefault(self, method, arguments);
          }
          assertThat(((UnaryOperator<Object>) arguments[last]).apply(defaults)).isEqualTo(defaults);
          List<Object> call = new ArrayList<>(Arrays.asList(arguments).subList(0, last));
          call.add(0, method.getName());
          calls.add(call);
          if (method.getReturnType() == CompletableFuture.class) {
            return CompletableFuture.completedFuture(null);
          }
          return method.getReturnType() == Page.class
              ? new Page<>(List.of(), Optional.empty())
              : null;
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static <T> Page<T> page(Function<UnaryOperator<PageOptions>, Page<T>> list) {
    return list.apply(o -> o);
  }

  private static <K, T> Page<T> page(
      List<K> kinds,
      BiFunction<K, UnaryOperator<PageOptions>, Page<T>> list,
      Function<T, String> name) {
    Page<T> page = list.apply(kinds.get(0), o -> o);
    assertThat(names(page, name)).isEmpty();
    return page;
  }

  private static <T> List<String> names(Page<T> page, Function<T, String> name) {
    return page.items().stream().map(name).toList();
  }
}
