package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.channel.ChannelId;
import java.util.concurrent.atomic.AtomicLong;

/** A serial number. Netty's own channel ID inspects all network interfaces on its first use. */
final class SerialChannelId implements ChannelId {
  private static final long serialVersionUID = 1;
  private static final AtomicLong LAST = new AtomicLong();

  private final long number = LAST.incrementAndGet();

  @Override
  public String asShortText() {
    return Long.toHexString(number);
  }

  @Override
  public String asLongText() {
    return asShortText();
  }

  @Override
  public int compareTo(ChannelId other) {
    return asLongText().compareTo(other.asLongText());
  }
}
