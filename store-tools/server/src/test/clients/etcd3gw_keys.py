"""The client etcd3gw, which speaks JSON: keys, a watch, a lease, a lock.

Argument: the address of a member.
"""
import sys

from etcd3gw.client import Etcd3Client

host, port = sys.argv[1].rsplit(':', 1)
client = Etcd3Client(host=host, port=int(port), api_path='/v3/')

client.put('gw/a', 'one')
assert client.get('gw/a') == [b'one']
assert client.replace('gw/a', 'one', 'two')
assert not client.create('gw/a', 'three')
assert [value for value, _ in client.get_prefix('gw/')] == [b'two']

events, cancel = client.watch_prefix('gw/w')
client.put('gw/w1', 'new')
assert next(events)['kv']['value'] == b'new'
cancel()

lease = client.lease(ttl=60)
client.put('gw/leased', 'x', lease=lease)
assert lease.keys() == [b'gw/leased']
assert 0 < lease.refresh() <= 60
assert lease.revoke()
assert client.get('gw/leased') == []

with client.lock('gw/lock', ttl=60) as lock:
    assert lock.is_acquired()

assert client.delete_prefix('gw/')
print('passed', flush=True)
