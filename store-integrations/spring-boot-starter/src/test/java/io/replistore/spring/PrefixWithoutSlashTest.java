package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.config.ConfigView;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.config.StoreConfig;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application names its prefix "/shop", and has a history that includes its neighbor. */
class PrefixWithoutSlashTest {
  record Limits(int rate) {}

  private final ReplicatedStore store = InMemoryStore.create();
  private final Admin admin = store.coordination().admin();
  private final ApplicationContextRunner runner =
      ReplistoreAutoConfigurationTest.MEMORY.withBean(
          ReplicatedStore.class, () -> store, bean -> bean.setDestroyMethodName(""));

  private ConfigView<Integer> former;
  private Revision first;
  private Revision second;

  @BeforeEach
  void recordHistory() {
    store.kv().put("/shop-admin/password", "old-secret");
    first = store.kv().put("/shop/rate", "5").revision();
    former = store.coordination().config(Bytes.utf8("/shop"), values -> values.integer("/rate", 0));
    former.change(edit -> edit.put("-admin/password", "new-secret"));
    second = former.change(edit -> edit.put("/rate", "6")).revision();
    assertThat(versions("/shop")).hasSize(3);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private List<Revision> versions(String prefix) {
    return admin.history(prefix).stream().map(ConfigChange::revision).toList();
  }

  private void compact() {
    store.kv().compact(store.kv().put("/other", "").revision());
  }

  @Test
  void view_continuesTheHistory_withoutTheNeighbor_andLeavesTheFormerOne() {
    former.close();
    compact();
    runner.run(context -> {
      ConfigView<Limits> view =
          context.getBean(LiveConfigurations.class).view("/shop", Limits.class);
      Revision third = view.change(edit -> edit.put("rate", "7")).revision();

      assertThat(store.kv().get("/shop/rate").utf8()).isEqualTo("7");
      assertThat(versions("/shop/")).containsExactly(third, second, first);
      assertThat(versions("/shop")).contains(second, first);
      admin.revert("/shop/", first);
      assertThat(store.kv().get("/shop/rate").utf8()).isEqualTo("5");
      assertThat(store.kv().get("/shop-admin/password").utf8()).isEqualTo("new-secret");
      assertThat(store.kv().stream(KeyRange.prefix("/coordination-history/config/%2Fshop%2F/")))
          .isNotEmpty()
          .noneMatch(record -> record.valueUtf8().contains("secret"));
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void view_ofInvalidValues_findsTheLastValidOnes(boolean wereRejected) {
    if (!wereRejected) {
      former.close();
    }
    Revision invalid = store.kv().put("/shop/rate", "many").revision();
    if (wereRejected) {
      former.await(invalid).join();
      former.close();
    }
    compact();
    runner.run(context ->
        assertThat(context.getBean(LiveConfigurations.class).view("/shop", Limits.class).value())
            .isEqualTo(new Limits(6)));
  }

  @Test
  void propertySource_ignoresTheNeighbor_andDoesNotRestoreAnErasedHistory() {
    former.close();
    ApplicationContextRunner application =
        runner.withPropertyValues("replistore.config.prefix=/shop");
    application.run(context -> {
      assertThat(context.getEnvironment().getProperty("rate")).isEqualTo("6");
      assertThat(context.getEnvironment().getProperty("-admin.password")).isNull();
      assertThat(versions("/shop/")).containsExactly(second, first);
      admin.eraseHistory("/shop/", admin.values("/shop/").revision());
    });
    application.run(context -> assertThat(versions("/shop/")).doesNotContain(first));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate", "db/url", ".rate"})
  void valueThatTheSlashExcludes_failsTheStart_untilItIsMoved(String name) {
    former.change(edit -> edit.put(name, "9"));
    former.close();
    store.kv().put("/shopping/rate", "1");
    ApplicationContextRunner application =
        runner.withPropertyValues("replistore.config.prefix=/shop");

    application.run(context ->
        assertThat(context)
            .getFailure()
            .hasStackTraceContaining("1 stored keys")
            .hasStackTraceContaining("/shop" + name));
    runner.run(context ->
        assertThatThrownBy(
                () -> context.getBean(LiveConfigurations.class).view("/shop", Limits.class))
            .hasMessageContaining("/shop" + name));
    application
        .withPropertyValues("replistore.config.fail-fast=false")
        .run(context -> assertThat(context).hasNotFailed());
    store.kv().delete("/shop" + name);
    application.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void change_ofANameWithTheFormerSlash_isRejected() {
    runner.run(context -> {
      ConfigView<Limits> view =
          context.getBean(LiveConfigurations.class).view("/shop", Limits.class);
      assertThatThrownBy(() -> view.change(edit -> edit.put("/rate", "7")))
          .hasMessageContaining("must not begin with a slash");
    });
  }

  @Test
  void versionThatHasStarted_isKept() {
    ((StoreConfig<Integer>) former).startedVersions("app").onStarted(name -> false);
    former.close();
    store.kv().put("/shop/rate", "8");
    runner
        .withPropertyValues("replistore.config.prefix=/shop")
        .run(context -> {
          var view = (StoreConfig<Integer>) store.coordination().config("/shop/", values -> 0);
          assertThat(view.startedVersions("app").last().orElseThrow().value())
              .matches(values -> values.names().size() == 1 && values.integer("rate", 0) == 6);
        });
  }
}
