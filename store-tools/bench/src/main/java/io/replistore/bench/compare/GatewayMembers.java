package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import io.replistore.bench.compare.Instance.Command;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Three {@link Instance}s that each embed a member and its gateway. */
final class GatewayMembers implements Restartable {
  private final ChildProcess[] instances = new ChildProcess[3];
  private final Kind kind;
  private final Place place;

  GatewayMembers(Kind kind, Place place) throws IOException {
    this.kind = kind;
    this.place = place;
    for (int i = 0; i < instances.length; i++) {
      start(i);
    }
  }

  ChildProcess instance(int index) {
    return instances[index];
  }

  @Override
  public int clientPort(int index) {
    return place.ports().get(instances.length + index);
  }

  @Override
  public int leader() throws IOException {
    return Instance.leader(List.of(instances));
  }

  @Override
  public void stop(int index) throws IOException, InterruptedException {
    Command.CLOSE.query(instances[index], "");
    instances[index].close();
  }

  @Override
  public void start(int index) throws IOException {
    instances[index] = Instance.start(kind);
    String gateway = "127.0.0.1:" + clientPort(index);
    Command.OPEN.send(instances[index], new Instance.Location(kind, place, index, gateway));
  }

  @Override
  public void awaitReady(int index) throws IOException {
    instances[index].receive();
  }

  @Override
  public List<ProcessHandle> processes() {
    return Stream.of(instances).map(ChildProcess::handle).toList();
  }

  @Override
  public void close() throws InterruptedException {
    for (ChildProcess instance : instances) {
      instance.kill();
    }
  }
}
