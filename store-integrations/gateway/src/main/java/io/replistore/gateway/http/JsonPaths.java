package io.replistore.gateway.http;

import java.util.HashMap;
import java.util.Map;

/** Maps URL paths to calls. */
final class JsonPaths {
  private static final String TABLE =
      """
      kv/range KV/Range
      kv/put KV/Put
      kv/deleterange KV/DeleteRange
      kv/txn KV/Txn
      kv/compaction KV/Compact
      watch Watch/Watch
      lease/grant Lease/LeaseGrant
      lease/revoke Lease/LeaseRevoke
      kv/lease/revoke Lease/LeaseRevoke
      lease/keepalive Lease/LeaseKeepAlive
      lease/timetolive Lease/LeaseTimeToLive
      kv/lease/timetolive Lease/LeaseTimeToLive
      lease/leases Lease/LeaseLeases
      kv/lease/leases Lease/LeaseLeases
      cluster/member/add Cluster/MemberAdd
      cluster/member/remove Cluster/MemberRemove
      cluster/member/update Cluster/MemberUpdate
      cluster/member/list Cluster/MemberList
      cluster/member/promote Cluster/MemberPromote
      maintenance/alarm Maintenance/Alarm
      maintenance/status Maintenance/Status
      maintenance/defragment Maintenance/Defragment
      maintenance/hash Maintenance/Hash
      maintenance/hashkv Maintenance/HashKV
      maintenance/snapshot Maintenance/Snapshot
      maintenance/transfer-leadership Maintenance/MoveLeader
      maintenance/downgrade Maintenance/Downgrade
      auth/enable Auth/AuthEnable
      auth/disable Auth/AuthDisable
      auth/status Auth/AuthStatus
      auth/authenticate Auth/Authenticate
      auth/user/add Auth/UserAdd
      auth/user/get Auth/UserGet
      auth/user/list Auth/UserList
      auth/user/delete Auth/UserDelete
      auth/user/changepw Auth/UserChangePassword
      auth/user/grant Auth/UserGrantRole
      auth/user/revoke Auth/UserRevokeRole
      auth/role/add Auth/RoleAdd
      auth/role/get Auth/RoleGet
      auth/role/list Auth/RoleList
      auth/role/delete Auth/RoleDelete
      auth/role/grant Auth/RoleGrantPermission
      auth/role/revoke Auth/RoleRevokePermission
      lock/lock Lock/Lock
      lock/unlock Lock/Unlock
      election/campaign Election/Campaign
      election/proclaim Election/Proclaim
      election/leader Election/Leader
      election/observe Election/Observe
      election/resign Election/Resign
      """;

  private JsonPaths() {}

  /** From the path below {@code /v3/} to the full name of the call. */
  static Map<String, String> all() {
    Map<String, String> names = new HashMap<>();
    TABLE
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(row -> names.put(row[0], packageOf(row[1]) + "." + row[1]));
    return Map.copyOf(names);
  }

  private static String packageOf(String call) {
    if (call.startsWith("Lock/")) {
      return "v3lockpb";
    }
    return call.startsWith("Election/") ? "v3electionpb" : "etcdserverpb";
  }
}
