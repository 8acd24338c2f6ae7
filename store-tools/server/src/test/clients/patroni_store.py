"""What Patroni does with its store, without PostgreSQL: one member leads, another one follows.

Arguments: the addresses of all members.
"""
import sys

from patroni.dcs import get_dcs


def member(name):
    return get_dcs({
        'scope': 'db', 'name': name, 'namespace': '/service/',
        'ttl': 30, 'loop_wait': 10, 'retry_timeout': 10,
        'etcd3': {'hosts': sys.argv[1:]}})


first, second = member('pg-0'), member('pg-1')
assert first.initialize(create_new=True, sysid='42')
assert not second.initialize(create_new=True, sysid='43')
assert first.attempt_to_acquire_leader()
assert not second.attempt_to_acquire_leader()
for dcs in (first, second):
    assert dcs.touch_member({'conn_url': 'postgres://' + dcs._name, 'state': 'running'})
assert first.update_leader(1234)
assert first.set_config_value('{"ttl": 30}')

cluster = second.get_cluster()
assert cluster.initialize == '42'
assert cluster.leader.name == 'pg-0'
assert sorted(m.name for m in cluster.members) == ['pg-0', 'pg-1']
assert cluster.last_lsn == 1234

assert first.get_cluster().leader.name == 'pg-0'
assert first.delete_leader(1235)
assert second.watch(None, 10)
assert second.attempt_to_acquire_leader()
assert second.get_cluster().leader.name == 'pg-1'
assert second.delete_cluster()
print('passed', flush=True)
