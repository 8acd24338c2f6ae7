package io.replistore.raft.internal.transport.call;

/** For calls of tests that are not about what comes back. */
final class IgnoredResponse implements CallListener {
  @Override
  public void onResponse(int type, byte[] body) {}

  @Override
  public void onFailure(CallFailedException failure) {}
}
