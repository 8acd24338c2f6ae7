package io.replistore.core.internal.recipes.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.InstanceExistsException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceListener;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees of the service registry, on any store. */
public abstract class RegistryContract {
  private static final KeyRange KEYS = KeyRange.prefix("/coordination/registry/");
  private static final ServiceInstance A =
      ServiceInstance.of("orders", "10.0.0.1:80").id("a").with("zone", "1");
  private static final ServiceInstance B = ServiceInstance.of("orders", "10.0.0.2:80").id("b");

  private ReplicatedStore store;
  private ServiceRegistry registry;
  private final Recorder recorder = new Recorder();

  /** A new, empty store. */
  protected abstract ReplicatedStore open();

  @BeforeEach
  void openStore() {
    store = open();
    registry = store.coordination().registry("main");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static final class Recorder implements ServiceListener {
    final List<String> reported = new CopyOnWriteArrayList<>();

    @Override
    public void onUp(ServiceInstance instance) {
      reported.add("up " + instance.id());
    }

    @Override
    public void onDown(ServiceInstance instance) {
      reported.add("down " + instance.id());
    }

    @Override
    public void onChanged(ServiceInstance before, ServiceInstance now) {
      reported.add("changed " + before.metadata() + " to " + now.metadata());
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      reported.add("closed");
    }
  }

  private LeaseId lease(ServiceInstance instance) {
    return entry(instance).lease();
  }

  private KeyValue entry(ServiceInstance instance) {
    return store
        .kv()
        .get("/coordination/registry/main/" + instance.service() + "/" + instance.id())
        .find()
        .orElseThrow();
  }

  private static void awaitState(Registration registration, State state) {
    await().until(() -> registration.state() == state);
  }

  private void awaitNotified(String... reported) {
    await().untilAsserted(() -> assertThat(recorder.reported).containsExactly(reported));
  }

  @Test
  void register_instance_isFoundUnchanged() {
    Registration registration = registry.register(A);
    registry.register(B);

    assertThat(registration.state()).isEqualTo(State.REGISTERED);
    assertThat(registration.instance()).isEqualTo(A);
    assertThat(registry.discover("orders")).containsExactly(A, B);
    assertThat(registry.discover("payments")).isEmpty();
  }

  @Test
  void close_removesTheInstanceAtOnce() {
    Registration registration = registry.register(A);
    registration.close();
    registration.close();

    assertThat(registry.discover("orders")).isEmpty();
    assertThat(registration.state()).isEqualTo(State.CLOSED);
    assertThat(store.kv().range(KEYS).keyValues()).isEmpty();
  }

  @Test
  void register_idThatIsInUse_isRejectedAndLeavesNothingBehind() {
    registry.register(A);
    int leases = store.leases().list().leases().size();

    assertThatThrownBy(() -> registry.register(A))
        .isInstanceOfSatisfying(
            InstanceExistsException.class,
            e -> {
              assertThat(e.service()).isEqualTo("orders");
              assertThat(e.id()).isEqualTo("a");
            });
    await().until(() -> store.leases().list().leases().size() == leases);
  }

  @Test
  void register_replacing_endsTheOtherOne() {
    Registration first = registry.register(A);
    ServiceInstance restarted = A.with("zone", "2");
    Registration second = registry.register(restarted, o -> o.replacing());

    awaitState(first, State.REPLACED);
    first.close();
    assertThat(registry.discover("orders")).containsExactly(restarted);
    assertThat(second.state()).isEqualTo(State.REGISTERED);
  }

  @Test
  void leaseLost_reregisters() {
    Registration registration = registry.register(A);
    List<State> states = new CopyOnWriteArrayList<>();
    registration.addListener(states::add);
    LeaseId lost = lease(A);
    store.leases().revoke(lost);

    await()
        .untilAsserted(() -> {
          assertThat(registry.discover("orders")).containsExactly(A);
          assertThat(lease(A)).isNotEqualTo(lost);
          assertThat(registration.state()).isEqualTo(State.REGISTERED);
        });
    await().until(() -> states.get(states.size() - 1) == State.REGISTERED);
    registration.close();
    assertThat(registry.discover("orders")).isEmpty();
  }

  @Test
  void keyDeleted_reregisters() {
    Registration registration = registry.register(A);
    Revision deleted = store.kv().delete(KEYS).revision();

    await()
        .untilAsserted(() -> {
          assertThat(registry.discover("orders")).containsExactly(A);
          assertThat(entry(A).createRevision().isAfter(deleted)).isTrue();
          assertThat(registration.state()).isEqualTo(State.REGISTERED);
        });
  }

  @Test
  void update_changesTheMetadataInPlace() {
    Registration registration = registry.register(A);
    Revision created = entry(A).createRevision();
    registration.update(Map.of("zone", "2"));
    ServiceInstance updated = A.with("zone", "2");

    assertThat(registration.instance()).isEqualTo(updated);
    await().untilAsserted(() -> assertThat(registry.discover("orders")).containsExactly(updated));
    assertThat(entry(A).createRevision()).isEqualTo(created);
  }

  @Test
  void update_thenLeaseLost_reregistersTheLatestMetadata() {
    Registration registration = registry.register(A);
    registration.update(Map.of("zone", "2"));
    store.leases().revoke(lease(A));
    registration.update(Map.of("zone", "3"));

    await()
        .untilAsserted(
            () -> assertThat(registry.discover("orders")).containsExactly(A.with("zone", "3")));
  }

  @Test
  void follow_reportsAddedRemovedAndChangedInstances() {
    Registration a = registry.register(A);
    ServiceView view = registry.follow("orders");
    view.ready().join();
    assertThat(view.instances()).containsExactly(A);

    view.addListener(recorder);
    awaitNotified("up a");
    Registration b = registry.register(B);
    awaitNotified("up a", "up b");
    a.update(Map.of());
    awaitNotified("up a", "up b", "changed {zone=1} to {}");
    b.close();
    awaitNotified("up a", "up b", "changed {zone=1} to {}", "down b");
    assertThat(view.find("b")).isEmpty();
    assertThat(view.find("a").orElseThrow().metadata()).isEmpty();
    view.close();
    awaitNotified("up a", "up b", "changed {zone=1} to {}", "down b", "closed");
  }

  @Test
  void follow_listenerThrows_stillReceivesTheOtherInstances() {
    registry.register(A);
    registry.register(B);
    ServiceView view = registry.follow("orders");
    view.ready().join();

    view.addListener(
        new ServiceListener() {
          @Override
          public void onUp(ServiceInstance instance) {
            recorder.onUp(instance);
            throw new IllegalStateException("as if");
          }

          @Override
          public void onDown(ServiceInstance instance) {}
        });

    awaitNotified("up a", "up b");
  }

  @Test
  void follow_oneOfManyChanges_theOthersAreNotDecodedAgain() {
    registry.register(A);
    ServiceView view = registry.follow("orders");
    view.ready().join();
    ServiceInstance before = view.instances().get(0);

    registry.register(B);
    view.await(store.status().revision()).join();

    assertThat(view.instances()).containsExactly(A, B);
    assertThat(view.instances().get(0)).isSameAs(before);
  }

  @Test
  void follow_instanceReregisters_isReportedAsDownAndUp() {
    registry.register(A);
    ServiceView view = registry.follow("orders");
    view.addListener(recorder);
    awaitNotified("up a");
    store.kv().delete(KEYS);

    awaitNotified("up a", "down a", "up a");
  }

  @Test
  void services_areThoseWithInstances() {
    registry.register(A);
    registry.register(ServiceInstance.of("billing", "x"));
    registry.register(ServiceInstance.of("billing", "y"));

    assertThat(registry.services()).containsExactly("billing", "orders");
  }

  @Test
  void namesWithSlashes_doNotCollide() {
    ServiceInstance one = ServiceInstance.of("a/b", "1").id("c%2F");
    ServiceInstance other = ServiceInstance.of("a", "2").id("b/c");
    registry.register(one);
    registry.register(other);

    assertThat(registry.discover("a")).containsExactly(other);
    assertThat(registry.discover("a/b")).containsExactly(one);
    assertThat(registry.services()).containsExactlyInAnyOrder("a", "a/b");
    assertThat(store.coordination().registry("other").services()).isEmpty();
  }

  @Test
  void invalidEntries_areOmitted() {
    registry.register(A);
    store.kv().put("/coordination/registry/main/orders/x", "not of this form");
    store.kv().put("/coordination/registry/main/orders/x/y", "nor this");
    store.kv().put("/coordination/registry/main/loose", "nor this");

    assertThat(registry.discover("orders")).containsExactly(A);
    assertThat(registry.services()).containsExactly("orders");
    ServiceView view = registry.follow("orders");
    view.ready().join();
    assertThat(view.instances()).containsExactly(A);
  }

  @Test
  void badArguments_areRejected() {
    assertThatThrownBy(() -> registry.discover("")).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> registry.follow("")).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> store.coordination().registry(""))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void namespace_isIsolated() {
    ServiceRegistry team = store.namespace(Bytes.utf8("/team")).coordination().registry("main");
    Registration registration = team.register(A);

    assertThat(registry.discover("orders")).isEmpty();
    assertThat(team.discover("orders")).containsExactly(A);
    store.kv().delete(KeyRange.prefix("/team/"));
    await()
        .untilAsserted(() -> {
          assertThat(team.discover("orders")).containsExactly(A);
          assertThat(registration.state()).isEqualTo(State.REGISTERED);
        });
    registration.close();
    assertThat(team.discover("orders")).isEmpty();
  }

  @Test
  void readOnly_discovers_butDoesNotRegister() {
    registry.register(A);
    ServiceRegistry reader = store.readOnly().coordination().registry("main");

    assertThat(reader.discover("orders")).containsExactly(A);
    ServiceView view = reader.follow("orders");
    view.ready().join();
    assertThat(view.instances()).containsExactly(A);
    assertThatThrownBy(() -> reader.register(B)).isInstanceOf(NotPermittedException.class);
  }

  @Test
  void storeClose_endsRegistrationsAndViews() {
    Registration registration = registry.register(A);
    List<State> states = new CopyOnWriteArrayList<>();
    registration.addListener(states::add);
    ServiceView view = registry.follow("orders");
    view.ready().join();
    view.addListener(recorder);
    store.close();

    awaitState(registration, State.CLOSED);
    await().until(() -> recorder.reported.contains("closed"));
    await().until(() -> states.contains(State.CLOSED));
    registration.update(Map.of());
    registration.close();
    assertThatThrownBy(() -> registry.register(B)).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> registry.discover("orders")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> registry.follow("orders")).isInstanceOf(StoreClosedException.class);
  }
}
