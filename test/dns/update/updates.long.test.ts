// Updates on a real node: keys and their rights, hosts, history, limits, and what the log says.
import dnsPacket from 'dns-packet'
import { sized } from '../../../src/dns/messages/tsig-record.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { checkLogged, logOf } from '../../system/cluster-of-three.js'
import { appliedIndexOf } from '../../system/cluster-queries.js'
import { call } from '../../system/http.js'
import { ask } from '../ask.js'
import { create, createCorpZone, startDnsNodes } from '../nodes.js'
import { editZone, serialOf, transfer, transferRequest } from '../transfer/transfer-client.js'
import { addKey, connectTo, KEY, KEY_BODY, sendUpdate, signed, updateOf } from './update-client.js'

const ZONE = 'corp.example'
const REVERSE = '10.in-addr.arpa'
const RATE = 100
const [node] = await startDnsNodes(t, 1, { IPAM_DNS_UPDATES_PER_MINUTE: String(RATE) })
const { url } = node
const network_id = await createCorpZone(url)
await create(url, 'zones', { name: REVERSE })
await addKey(url, ZONE)

const update = (...lines: string[]) => sendUpdate(node, signed(updateOf(ZONE, lines)))
const get = async <Body>(path: string) => (await call(url, `/api/v1/${path}`)).body as Body
const serial = async () => (await get<{ serial: number }>(`zones/${ZONE}`)).serial
const logs = (t: Parameters<typeof checkLogged>[0], cause: string) =>
  checkLogged(t, node.daemon, new RegExp(`"cause":"${cause}".*"cure":"\\w`))

async function recordsAt(label: string): Promise<string[]> {
  const records = await get<{ name: string; type: string; data: string }[]>(`zones/${ZONE}/records`)
  return records
    .filter(({ name }) => name === `${label}.${ZONE}`)
    .map(({ type, data }) => `${type} ${data}`)
}

/** A key of its own for each test, as the rate is counted by key. */
async function newKey(name: string, terms: object = {}, zone = ZONE) {
  await addKey(url, zone, { name, ...terms })
  const key = { ...KEY, name }
  return { key, send: (...lines: string[]) => sendUpdate(node, signed(updateOf(zone, lines), key)) }
}

t.test('an update is one revision by its key, and can be undone', async t => {
  t.equal(await update('add a 60 A 192.0.2.1', 'add a 60 TXT "one"'), 'NOERROR')
  t.same((await ask(node, `a.${ZONE}`)).addresses, ['192.0.2.1'])
  t.equal(await update('delete a', 'add a 30 A 192.0.2.2'), 'NOERROR')
  const revision = await serial()
  const run = (line: string) => ipam(line.split(' '), { IPAM_SERVER: url })
  const history = JSON.parse((await run('history --limit 3 --json')).out)
  t.match(history, Array(3).fill({ revision, user: 'key:updater' }))
  t.match(await run(`undo ${revision}`), { code: 0 })
  t.same((await recordsAt('a')).sort(), ['A 192.0.2.1', 'TXT one'])
  t.match(await run('who 192.0.2.1'), { out: /a\.corp\.example/ })
})

t.test('what changes nothing, or is refused halfway, leaves the serial alone', async t => {
  const before = await serial()
  t.equal(await update('delete a A', 'add a 60 A 192.0.2.1', 'delete nothing'), 'NOERROR')
  t.equal(await update('add b 60 TXT "b"', 'add c 60 DNAME \\# 1 00'), 'REFUSED')
  t.equal(await update('add b 60 TXT "b"', 'add @ 60 NS ns.example.'), 'REFUSED')
  t.equal(await serial(), before)
  t.same(await recordsAt('b'), [])
  await logs(t, 'invalid')
})

t.test('a repeated packet changes nothing twice, and costs no write', async t => {
  const message = signed(updateOf(ZONE, ['no once', 'add once 60 TXT "x"']))
  t.same(await Promise.all([sendUpdate(node, message), sendUpdate(node, message)]), [
    'NOERROR',
    'NOERROR',
  ])
  t.equal(await update('delete once'), 'NOERROR')
  const index = await appliedIndexOf(url)
  t.equal(await sendUpdate(node, message), 'NOERROR')
  t.same(await recordsAt('once'), [])
  t.equal(await appliedIndexOf(url), index)
})

t.test("an update never frees an address or takes a host's name", async t => {
  const host = await create(url, 'allocations', {
    network_id,
    ip: '10.0.0.5',
    hostname: `web.eu.${ZONE}`,
  })
  const ptr = await newKey('ptr', {}, REVERSE)
  const before = await serial()
  for (const [lines, rcode] of [
    [['add web.eu 5 A 10.0.0.5'], 'NOERROR'],
    [['yes web.eu A 10.0.0.5', 'yes web.eu', 'no web.eu AAAA', 'no eu'], 'NOERROR'],
    [['no web.eu'], 'YXDOMAIN'],
    [['delete web.eu A 10.0.0.6', 'delete web.eu AAAA'], 'NOERROR'],
    [['add web.eu 5 A 10.0.0.6'], 'REFUSED'],
    [['add web.eu 5 AAAA 2001:db8::1'], 'REFUSED'],
    [['add web.eu 5 CNAME other.test.'], 'REFUSED'],
    [['add eu 5 NS other.test.'], 'REFUSED'],
    [['delete web.eu A 10.0.0.5'], 'NOERROR'],
    [['delete web.eu A'], 'NOERROR'],
    [['delete web.eu'], 'NOERROR'],
    [['delete web.eu A', 'add web.eu 5 A 10.0.0.6'], 'REFUSED'],
    [['yes web.eu A 10.0.0.5'], 'NOERROR'],
  ] as const)
    t.equal(await update(...lines), rcode, lines.join('; '))
  t.equal(await serial(), before)
  t.equal(await ptr.send(`add 5.0.0 5 PTR web.eu.${ZONE}.`), 'NOERROR')
  t.equal(await ptr.send('delete 5.0.0'), 'NOERROR')
  t.equal(await ptr.send(`yes 5.0.0 PTR web.eu.${ZONE}.`), 'NOERROR')
  for (const line of [
    'add 5.0.0 5 PTR x.test.',
    'add 5.0.0 5 CNAME x.test.',
    'add 0.0 5 NS x.test.',
  ])
    t.equal(await ptr.send(line), 'REFUSED', line)
  t.equal(await ptr.send('add 6.0.0 5 PTR x.test.', 'add 9.9 5 NS x.test.'), 'NOERROR')
  t.equal(await update('add ingress 5 A 10.0.0.5', 'add web.eu 5 TXT "note"'), 'NOERROR')
  t.equal(await update('delete ingress'), 'NOERROR')
  t.match(await get(`allocations/${host.id}`), { status: 'allocated', fqdn: `web.eu.${ZONE}` })
  await logs(t, 'host-has-name')
})

t.test('a key has only its names, types and zone', async t => {
  const { send, key } = await newKey('certs', { names: ['_acme.*', 'web.eu'], types: ['TXT'] })
  t.equal(await send('add _acme 5 TXT "a"', 'add _acme.www 5 TXT "a"'), 'NOERROR')
  t.equal(await send('add www 5 TXT "a"'), 'REFUSED')
  t.equal(await send('add _acme 5 A 192.0.2.1'), 'REFUSED')
  t.equal(await update('add _acme 5 A 192.0.2.1'), 'NOERROR')
  t.equal(await send('delete _acme', 'delete web.eu'), 'NOERROR')
  t.same([await recordsAt('_acme'), await recordsAt('web.eu')], [['A 192.0.2.1'], []])
  t.equal(await sendUpdate(node, signed(updateOf(REVERSE, []), key)), 'REFUSED')
  t.equal(await sendUpdate(node, signed(updateOf(`eu.${ZONE}`, []), key)), 'NOTAUTH')
  await create(url, 'zones', { name: `lower.${ZONE}` })
  t.equal(await send('add _acme.lower 5 TXT "a"'), 'NOTZONE')
  await call(url, `/api/v1/zones/${ZONE}/keys/certs`, { method: 'DELETE' })
  t.equal(await send('add _acme 5 TXT "a"'), 'NOTAUTH')
  for (const cause of [
    'name-not-allowed',
    'type-not-allowed',
    'other-zone',
    'no-such-zone',
    'outside-zone',
  ])
    await logs(t, cause)
})

t.test('what is unsigned or wrongly signed costs no write', async t => {
  const forTransfers = { name: 'ipam', secret: Buffer.alloc(32, 2) }
  await editZone(url, ZONE, {
    tsig: { name: 'ipam', secret: forTransfers.secret.toString('base64') },
  })
  const message = () => updateOf(ZONE, ['add forged 5 TXT "a"'])
  const md5 = signed(message())
  md5.write('hmac-md5xxx', md5.indexOf('hmac-sha256'))
  const index = await appliedIndexOf(url)
  for (const [cause, packet, rcode] of [
    ['unsigned', message(), 'REFUSED'],
    ['unknown-key', signed(message(), { ...KEY, name: 'nobody' }), 'NOTAUTH'],
    ['wrong-secret', signed(message(), { ...KEY, secret: Buffer.alloc(32) }), 'NOTAUTH'],
    ['wrong-time', signed(message(), KEY, 'hmac-sha256', Date.now() - 600_000), 'NOTAUTH'],
    ['unknown-algorithm', md5, 'NOTAUTH'],
    ['transfer-key', signed(message(), forTransfers), 'REFUSED'],
    ['malformed', signed(message().subarray(0, -1)), 'FORMERR'],
  ] as const) {
    t.equal(await sendUpdate(node, packet), rcode, cause)
    await logs(t, cause)
  }
  t.equal(await appliedIndexOf(url), index)
  for (const algorithm of ['hmac-sha1', 'hmac-sha512'])
    t.equal(await sendUpdate(node, signed(message(), KEY, algorithm)), 'NOERROR', algorithm)
})

t.test('external-dns reads the zone with a key that may, and no other key does', async t => {
  await editZone(url, ZONE, { secondaries: ['127.0.0.1:9'] })
  const transferWith = (key: typeof KEY) => {
    const question = dnsPacket.encode({ questions: [{ name: ZONE, type: 'AXFR' }] })
    return transfer(node, sized(signed(question, key)))
  }
  t.match(await transferWith(KEY), { rcode: 'REFUSED' }, 'not even from a secondary')
  await editZone(url, ZONE, { secondaries: [] })
  const { key } = await newKey('k8s', { names: ['*.apps'], types: ['A', 'TXT'], transfer: true })
  const other = await newKey('reverse-reader', { transfer: true }, REVERSE)
  t.match(await transferWith(other.key), { rcode: 'REFUSED' })
  // 50 changes in a message, over TCP, with TTL 0; an edit deletes the old record and adds the new one.
  const each = (line: (n: number) => string[]) =>
    Array.from({ length: 25 }, (_, n) => line(n)).flat()
  const owner = '"heritage=external-dns,external-dns/owner=k8s"'
  const connection = await connectTo(node)
  t.teardown(connection.close)
  for (const lines of [
    each(n => [`add s${n}.apps 0 A 192.0.2.1`, `add a-s${n}.apps 0 TXT ${owner}`]),
    each(n => [`delete s${n}.apps A 192.0.2.1`, `add s${n}.apps 0 A 192.0.2.2`]),
  ])
    t.equal(await connection.send(signed(updateOf(ZONE, lines), key)), 'NOERROR')
  const whole = await transferWith(key)
  t.equal(whole.lines.filter(line => /\.apps\..* A "192\.0\.2\.2"/.test(line)).length, 25)
  t.equal(serialOf(whole), await serial())
  t.match(await transfer(node, transferRequest(ZONE)), { rcode: 'REFUSED' })
})

t.test('size, changes and rate have their limits', async t => {
  const { key, send } = await newKey('bulk')
  const connection = await connectTo(node)
  t.teardown(connection.close)
  const adding = (length: number, from = 0) => {
    const lines = Array.from(
      { length },
      (_, n) => `add many 60 TXT "${from + n}${'x'.repeat(130)}"`,
    )
    return connection.send(signed(updateOf(ZONE, lines), key))
  }
  t.equal(await adding(401), 'REFUSED')
  for (const from of [0, 400, 800]) t.equal(await adding(400, from), 'NOERROR', 'nearly 64 KiB')
  t.equal(await send('delete many'), 'REFUSED')
  t.equal((await recordsAt('many')).length, 1200)
  const rcodes = new Set<string>()
  // A new minute may begin on the way.
  for (let n = 0; n <= 2 * RATE; n++) rcodes.add(await send())
  t.same([...rcodes], ['NOERROR', 'SERVFAIL'])
  t.equal(await update(), 'NOERROR', 'other keys go on')
  for (const cause of ['too-many-items', 'too-many-rows', 'too-fast']) await logs(t, cause)
})

t.test('no export, history or log has the secret', async t => {
  for (const path of ['export?format=json', 'changes?limit=1000', `zones/${ZONE}/keys`])
    t.notMatch(
      JSON.stringify(await get(path)),
      new RegExp(`${KEY_BODY.secret.slice(0, 20)}|sealed`),
      path,
    )
  t.notMatch(logOf(node.daemon), KEY_BODY.secret)
})
