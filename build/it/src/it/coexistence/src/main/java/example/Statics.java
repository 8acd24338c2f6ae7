package example;

import java.util.ArrayList;
import java.util.List;

/** The JVM-wide state of stock jraft and bolt, which our relocated jraft must not share. */
final class Statics {
  private static final String OURS = "io.replistore.raft.shaded.";

  private Statics() {}

  /** The static registries of stock jraft and bolt, for a comparison before and after. */
  static List<Object> theirs() {
    List<Object> state = new ArrayList<>();
    state.add(com.alipay.sofa.jraft.util.RpcFactoryHelper.rpcFactory());
    for (int i = 0; i < 5; i++) {
      state.add(
          String.valueOf(com.alipay.remoting.serialization.SerializerManager.getSerializer(i)));
    }
    state.add(com.alipay.sofa.jraft.NodeManager.getInstance().getNodesByGroupId(Members.CLUSTER));
    state.add(io.netty.util.Version.identify().get("netty-common").artifactVersion());
    return state;
  }

  /** Checks that the stock and the relocated classes share no state. */
  static void requireApart() {
    Check.same(
        nameOf(com.alipay.sofa.jraft.util.RpcFactoryHelper.rpcFactory()),
        "com.alipay.sofa.jraft.rpc.impl.GrpcRaftRpcFactory",
        "their transport");
    Check.same(
        nameOf(io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper.rpcFactory()),
        OURS + "alipay.sofa.jraft.util.RpcFactoryHelper$ScopedFactory",
        "our transport");
    Check.same(
        nameOf(com.alipay.remoting.serialization.SerializerManager.getSerializer(1)),
        "com.alipay.remoting.serialization.HessianSerializer",
        "their serializer");
  }

  private static String nameOf(Object object) {
    return object.getClass().getName();
  }
}
