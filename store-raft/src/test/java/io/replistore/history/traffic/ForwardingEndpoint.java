package io.replistore.history.traffic;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.Result;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Delegates every method that a subclass does not override. */
public class ForwardingEndpoint implements Endpoint {
  private final Endpoint target;

  public ForwardingEndpoint(Endpoint target) {
    this.target = target;
  }

  @Override
  public Incarnation incarnation() {
    return target.incarnation();
  }

  @Override
  public Result execute(Request request, Duration timeout) {
    return target.execute(request, timeout);
  }

  @Override
  public long revision() {
    return target.revision();
  }

  @Override
  public Watching watch(KeyRange range, WatchOptions options, WatchListener listener) {
    return target.watch(range, options, listener);
  }

  @Override
  public Optional<Coordination> coordination() {
    return target.coordination();
  }

  @Override
  public void host(Runnable client) {
    target.host(client);
  }

  @Override
  public Header backup(Path file) {
    return target.backup(file);
  }

  @Override
  public MemberEnd end() {
    return target.end();
  }
}
