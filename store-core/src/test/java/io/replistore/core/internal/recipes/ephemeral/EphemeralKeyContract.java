package io.replistore.core.internal.recipes.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.Registration.State;
import io.replistore.core.internal.recipes.RecipeContract;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The guarantees of ephemeral keys, on any store. */
public abstract class EphemeralKeyContract extends RecipeContract {
  private static final String KEY = "/nodes/a";

  private KeyValue entry() {
    return store().kv().get(KEY).find().orElseThrow();
  }

  private void awaitValue(String value) {
    eventually(
        () -> store().kv().get(KEY).find().filter(e -> e.value().utf8().equals(value)).isPresent());
  }

  private void awaitRevoked(LeaseId lease) {
    eventually(() -> !store().leases().list().leases().contains(lease));
  }

  @Test
  void key_existsUntilItIsClosed() {
    EphemeralKey key = recipes().ephemeralKey(KEY, "up");
    LeaseId lease = entry().lease();
    assertThat(key.state()).isEqualTo(State.REGISTERED);
    assertThat(key.key()).isEqualTo(Bytes.utf8(KEY));
    assertThat(entry().value()).isEqualTo(key.value()).isEqualTo(Bytes.utf8("up"));

    key.close();
    key.update("late");

    assertThat(key.state()).isEqualTo(State.CLOSED);
    assertThat(store().kv().get(KEY).exists()).isFalse();
    assertThat(store().leases().list().leases()).doesNotContain(lease);
  }

  @Test
  void lostSession_keyIsRecreatedWithTheLatestValue() {
    try (EphemeralKey key = recipes().ephemeralKey(KEY, "0")) {
      LeaseId lost = entry().lease();
      for (int i = 1; i <= 20; i++) {
        key.update(Integer.toString(i));
      }
      awaitValue("20");

      store().leases().revoke(lost);

      awaitValue("20");
      assertThat(entry().lease()).isNotIn(lost, LeaseId.NONE);
      eventually(() -> key.state() == State.REGISTERED);
    }
  }

  @Test
  void deletedByAnotherClient_isRecreated() {
    try (EphemeralKey key = recipes().ephemeralKey(KEY, "up")) {
      store().kv().delete(KEY);

      awaitValue("up");
      eventually(() -> key.state() == State.REGISTERED);
    }
  }

  @Test
  void valueChangedOnItsLease_isRestored() {
    try (EphemeralKey key = recipes().ephemeralKey(KEY, "up")) {
      store().kv().put(KEY, "edited", o -> o.keepLease());

      awaitValue("up");
      assertThat(key.state()).isEqualTo(State.REGISTERED);
    }
  }

  @Test
  void overwrittenWithoutALease_endsAndLeavesTheKey() {
    EphemeralKey key = recipes().ephemeralKey(KEY, "up");
    LeaseId lease = entry().lease();

    store().kv().put(KEY, "permanent");

    awaitRevoked(lease);
    key.close();
    assertThat(key.state()).isEqualTo(State.REPLACED);
    assertThat(entry().value().utf8()).isEqualTo("permanent");
  }

  @Test
  void secondOwner_isRejected() {
    try (EphemeralKey first = recipes().ephemeralKey(KEY, "first")) {
      eventually(() -> store().status().leader().isPresent());
      assertThatThrownBy(() -> recipes().ephemeralKey(KEY, "second", o -> o.retrying()))
          .isInstanceOfSatisfying(
              KeyExistsException.class, e -> assertThat(e.key()).isEqualTo(first.key()));

      assertThat(entry().value()).isEqualTo(first.value());
    }
  }

  @Test
  void secondOwner_replacing_endsTheFirst() {
    EphemeralKey first = recipes().ephemeralKey(KEY, "first", o -> o.replacing());
    LeaseId lease = entry().lease();
    try (EphemeralKey second = recipes().ephemeralKey(KEY, "second", o -> o.replacing())) {
      awaitRevoked(lease);
      first.close();

      assertThat(first.state()).isEqualTo(State.REPLACED);
      assertThat(second.state()).isEqualTo(State.REGISTERED);
      assertThat(entry().value()).isEqualTo(second.value());
    }
  }

  @Test
  void invalidArguments_areRejectedAtOnce() {
    assertThatThrownBy(() -> recipes().ephemeralKey("", "up"))
        .isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> store().readOnly().coordination().ephemeralKey(KEY, "up"))
        .isInstanceOf(NotPermittedException.class);
    try (EphemeralKey key = recipes().ephemeralKey(KEY, "up")) {
      assertThatThrownBy(() -> key.update(Bytes.of(new byte[StoreLimits.DEFAULT.valueBytesMax()])))
          .isInstanceOf(LimitExceededException.class)
          .hasMessageContaining("requestBytesMax");
      assertThat(key.value().utf8()).isEqualTo("up");
    }
  }

  @Test
  void keyOfACrashedProcess_retrying_isPutWhenItsLeaseHasEnded() {
    LeaseId old = store().leases().grant(LONG).id();
    store().kv().put(KEY, "up", o -> o.lease(old));

    try (EphemeralKey key = recipes().ephemeralKey(KEY, "up", o -> o.retrying())) {
      eventually(() -> store().status().alarms().contains(Alarm.RECIPE_BLOCKED));
      assertThat(key.state()).isEqualTo(State.REJOINING);
      assertThat(entry().lease()).isEqualTo(old);

      store().leases().revoke(old);
      letPass(Duration.ofSeconds(1));
      eventually(() -> key.state() == State.REGISTERED);
      assertThat(entry().lease()).isNotEqualTo(old);
      assertThat(store().status().alarms()).doesNotContain(Alarm.RECIPE_BLOCKED);
    }
  }
}
