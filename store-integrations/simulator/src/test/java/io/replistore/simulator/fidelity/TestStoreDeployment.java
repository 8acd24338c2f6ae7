package io.replistore.simulator.fidelity;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Maps each fault to the method of the same name. */
public final class TestStoreDeployment implements Deployment, AutoCloseable {
  private final TestStore test;

  public TestStoreDeployment(Duration sessionTtl) {
    test = TestStore.open(o -> o.sessionTtl(sessionTtl));
  }

  @Override
  public ReplicatedStore store(String instance) {
    return test.instance(instance).store();
  }

  @Override
  public <T> T call(String instance, Supplier<T> work) {
    return work.get();
  }

  @Override
  public void advance(Duration duration) {
    test.clock().advance(duration);
  }

  @Override
  public String loseWrite(String instance, KeyRange keys, Supplier<String> write) {
    test.loseNextWrite(keys);
    return write.get();
  }

  @Override
  public String loseResponse(String instance, KeyRange keys, Supplier<String> write) {
    test.loseNextResponse(keys);
    return write.get();
  }

  @Override
  public void loseQuorum() {
    test.loseQuorum();
  }

  @Override
  public void regainQuorum() {
    test.regainQuorum();
  }

  @Override
  public void failover(Duration duration) {
    test.failover(duration);
  }

  @Override
  public void disconnect(String instance) {
    test.instance(instance).disconnect();
  }

  @Override
  public void reconnect(String instance) {
    test.instance(instance).reconnect();
  }

  @Override
  public void crash(String instance) {
    test.instance(instance).crash();
  }

  @Override
  public void restart(String instance) {
    test.instance(instance).restart();
  }

  @Override
  public void compactBehindWatchers(Consumer<ReplicatedStore> missedWrites) {
    test.compactBehindWatchers(missedWrites);
  }

  @Override
  public void close() {
    test.close();
  }
}
