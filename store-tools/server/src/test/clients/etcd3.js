// The client etcd3 for Node: keys, a transaction, a watch, a lease, a lock, an election.
// Arguments: the addresses of all members.
const assert = require('node:assert');
const { once } = require('node:events');
const { Etcd3 } = require('etcd3');

async function main(hosts) {
  const client = new Etcd3({ hosts });
  const keys = client.namespace('node/');

  await keys.put('a').value('1');
  assert.equal(await keys.get('a').string(), '1');
  const moved = await keys
    .if('a', 'Value', '==', '1')
    .then(keys.put('a').value('2'))
    .commit();
  assert.ok(moved.succeeded);

  const watcher = await keys.watch().prefix('w/').create();
  const seen = once(watcher, 'put');
  await keys.put('w/1').value('new');
  assert.equal((await seen)[0].value.toString(), 'new');
  await watcher.cancel();

  const lease = keys.lease(10);
  await lease.put('leased').value('x');
  await lease.revoke();
  assert.equal(await keys.get('leased').string(), null);

  const lock = keys.lock('l');
  await lock.acquire();
  await assert.rejects(keys.lock('l').acquire());
  await lock.release();

  const election = keys.election('e', 10);
  const campaign = election.campaign('me');
  await once(campaign, 'elected');
  assert.equal(await election.leader(), 'me');
  await campaign.resign();

  const { deleted } = await keys.delete().all();
  assert.equal(deleted, '2');
  client.close();
}

main(process.argv.slice(2)).then(() => console.log('passed'));
