package io.replistore.gateway.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageSizesTest {
  private final MessageSizes sizes = new MessageSizes(1000);

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7, 1000})
  void messagesInFramesOfAnySize_areMeasuredByTheirPrefixes(int frameBytes) {
    ByteBuf stream = Unpooled.buffer();
    stream.writeByte(1).writeInt(300).writeZero(300);
    stream.writeByte(0).writeInt(0);
    stream.writeByte(0).writeInt(700).writeZero(699);
    while (stream.isReadable()) {
      sizes.read(stream.readSlice(Math.min(frameBytes, stream.readableBytes())));
    }

    assertThat(sizes.count()).isEqualTo(3);
    assertThat(sizes.total()).isEqualTo(1000);
    assertThat(sizes.incomplete()).isEqualTo(700);
    sizes.read(Unpooled.buffer().writeZero(1));
    assertThat(sizes.incomplete()).isZero();
  }

  @Test
  void messageThatGrpcRejects_reservesNoMemory() {
    sizes.read(Unpooled.buffer().writeByte(0).writeInt(-1).writeZero(10));

    assertThat(sizes.total() + sizes.incomplete()).isZero();
  }
}
