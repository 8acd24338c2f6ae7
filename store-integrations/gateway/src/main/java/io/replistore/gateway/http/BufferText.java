package io.replistore.gateway.http;

import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.ByteBufUtil;

/** Writes text into an off-heap buffer, to avoid several heap copies of a large response. */
record BufferText(ByteBuf buffer) implements Appendable {
  @Override
  public Appendable append(CharSequence text) {
    ByteBufUtil.writeUtf8(buffer, text);
    return this;
  }

  @Override
  public Appendable append(CharSequence text, int start, int end) {
    return append(text.subSequence(start, end));
  }

  @Override
  public Appendable append(char single) {
    return append(String.valueOf(single));
  }
}
