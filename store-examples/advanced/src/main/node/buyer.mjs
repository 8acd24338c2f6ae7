// Orders something from a Java application that shares its store, and waits for the bill. Needs
// Node.js and no package: here the protocol of etcd is JSON over HTTP.
const [url] = process.argv.slice(2);
const text = value => Buffer.from(value, 'base64').toString();
const base64 = value => Buffer.from(value).toString('base64');

const call = (path, body) =>
  fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });

const { header } = await (
  await call('kv/put', { key: base64('/orders/1'), value: base64('3 apples') })
).json();
console.log('Node ordered 3 apples');

// From the next revision on, so it does not matter if the bill is there already.
const bills = await call('watch', {
  create_request: { key: base64('/bills/1'), start_revision: `${BigInt(header.revision) + 1n}` },
});
let received = '';
for await (const part of bills.body.pipeThrough(new TextDecoderStream())) {
  received += part;
  const lines = received.split('\n');
  received = lines.pop();
  const [bill] = lines.flatMap(line => JSON.parse(line).result.events ?? []);
  if (bill) {
    console.log(`Node got the bill: ${text(bill.kv.value)}`);
    process.exit();
  }
}
