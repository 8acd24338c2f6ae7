package io.replistore.gateway.http;

import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmRequest;
import io.replistore.gateway.shaded.google.protobuf.Message;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Logs the writes of the JSON API with their user, but without keys, values or passwords. */
final class WriteLog {
  private static final Log log = Slf4jLog.of(WriteLog.class);

  /** The other unary calls count as writes, so that a new one is not missed. */
  private static final Set<String> READS =
      Set.of(
          "Range",
          "LeaseTimeToLive",
          "LeaseLeases",
          "MemberList",
          "Status",
          "Hash",
          "HashKV",
          "AuthStatus",
          "Authenticate",
          "UserGet",
          "UserList",
          "RoleGet",
          "RoleList",
          "Leader");

  private WriteLog() {}

  /** {@code call}, which logs a write once it is authorized. */
  static <Q extends Message, A extends Message> Call.Single<Q, A> around(Call.Single<Q, A> call) {
    String name = Objects.requireNonNull(call.method().getBareMethodName());
    if (READS.contains(name)) {
      return call;
    }
    return new Call.Single<>(
        call.method(),
        (request, caller) -> {
          if (isWrite(request)) {
            String user = caller.user();
            log.info("HTTP write requested call={} user={}", name, MessageText.quoted(user));
          }
          return call.action().respond(request, caller);
        });
  }

  private static boolean isWrite(Message request) {
    if (request instanceof TxnRequest txn) {
      return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
          .anyMatch(op -> op.hasRequestTxn() ? isWrite(op.getRequestTxn()) : !op.hasRequestRange());
    }
    return !(request instanceof AlarmRequest alarm)
        || alarm.getAction() != AlarmRequest.AlarmAction.GET;
  }
}
