package io.replistore.raft.internal.io.transport.call;

/** For test calls whose response does not matter. */
final class IgnoredResponse implements CallListener {
  @Override
  public void onResponse(int type, byte[] body) {}

  @Override
  public void onFailure(CallFailedException failure) {}
}
