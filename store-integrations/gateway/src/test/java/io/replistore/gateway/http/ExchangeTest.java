package io.replistore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.gateway.shaded.netty.channel.ChannelOutboundHandlerAdapter;
import io.replistore.gateway.shaded.netty.channel.ChannelPromise;
import io.replistore.gateway.shaded.netty.channel.EventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.MultiThreadIoEventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.local.LocalChannel;
import io.replistore.gateway.shaded.netty.channel.local.LocalIoHandler;
import io.replistore.gateway.shaded.netty.handler.codec.http.DefaultFullHttpRequest;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpMethod;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpResponse;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpVersion;
import io.replistore.gateway.shaded.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@NeedsSockets
class ExchangeTest {
  private final List<Object> written = new CopyOnWriteArrayList<>();

  private final class Recorder extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object part, ChannelPromise promise) {
      written.add(part);
      promise.setSuccess();
    }
  }

  private interface Action {
    void run(LocalChannel channel, Exchange exchange) throws Exception;
  }

  private void withExchange(Action action) throws Exception {
    EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
    try {
      LocalChannel channel = new LocalChannel();
      channel.pipeline().addLast(new Recorder(), new ChannelInboundHandlerAdapter());
      threads.register(channel).sync();
      action.run(
          channel,
          new Exchange(
              channel.pipeline().lastContext(),
              new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/v3/watch"),
              new OriginCheck(List.of(), List.of(), List.of()),
              () -> {}));
    } finally {
      threads.shutdownGracefully().sync();
    }
  }

  @Test
  void chunkedResponse_endedOnTheEventLoop_endsAfterChunksOfOtherThreads() throws Exception {
    withExchange((channel, exchange) -> {
      channel
          .eventLoop()
          .submit(() -> {
            CompletableFuture.runAsync(
                    () -> {
                      exchange.begin("application/json");
                      exchange.send("{}");
                    })
                .join();
            exchange.end();
          })
          .sync();
      await().until(() -> written.size() == 3);
      assertThat(written.get(0)).isInstanceOf(HttpResponse.class);
      assertThat(written.get(2)).isSameAs(LastHttpContent.EMPTY_LAST_CONTENT);
    });
  }

  @Test
  void chunks_writtenOnTheEventLoop_areSentIndividually() throws Exception {
    withExchange((channel, exchange) -> {
      List<Integer> writtenBefore = new CopyOnWriteArrayList<>();
      Runnable sendWhatFits =
          () -> {
            while (exchange.isWritable() && writtenBefore.size() < 3) {
              writtenBefore.add(written.size());
              exchange.send("{}");
            }
          };
      exchange.whenWritable(sendWhatFits);

      channel.eventLoop().submit(sendWhatFits).sync();

      await().until(() -> written.size() == 3);
      assertThat(writtenBefore).containsExactly(0, 1, 2);
    });
  }
}
