package example;

import com.alipay.remoting.BizContext;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.remoting.rpc.protocol.SyncUserProcessor;
import java.io.Serializable;

/** The host's own RPCs over bolt, with objects serialized by Hessian. */
final class TheirCalls implements AutoCloseable {
  private final RpcServer server;
  private final RpcClient client = new RpcClient();
  private final String address;

  /** The request and response payload. */
  static final class Message implements Serializable {
    private static final long serialVersionUID = 1L;
    int number;
  }

  TheirCalls() throws Exception {
    int port = Members.freePorts(1).get(0);
    address = "127.0.0.1:" + port;
    server = new RpcServer("127.0.0.1", port);
    server.registerUserProcessor(new Increment());
    server.startup();
    client.startup();
    requireAlive();
  }

  void requireAlive() throws Exception {
    Message message = new Message();
    message.number = 41;
    Message response = (Message) client.invokeSync(address, message, 5_000);
    Check.same(response.number, 42, "their answer");
  }

  @Override
  public void close() {
    client.shutdown();
    server.shutdown();
  }

  private static final class Increment extends SyncUserProcessor<Message> {
    @Override
    public Object handleRequest(BizContext context, Message request) {
      request.number++;
      return request;
    }

    @Override
    public String interest() {
      return Message.class.getName();
    }
  }
}
