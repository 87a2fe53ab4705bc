// Damaged packets, broken connections and wrong options. None may end a node.
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { loadConfig } from '../../src/config/index.js'
import type { Receiver } from '../../src/dns/asker.js'
import { listenTcp } from '../../src/dns/tcp.js'
import { encodeReply, isQuestion, readQuery } from '../../src/dns/wire.js'
import { allowList } from '../../src/ledger/space/address/allow-list.js'
import { cases, isDeep } from '../support/depth.js'
import { Daemon, freePorts, makeCluster } from '../support/processes.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, temporaryDirectory } from '../system/cluster-of-three.js'
import { allocate } from '../system/http.js'
import { until } from '../system/until.js'
import { ask, exchange, questionFor } from './ask.js'
import { createCorpZone, type DnsAddress, metricOf, startDnsNodes } from './nodes.js'

const GOOD = questionFor('web.corp.example')

/** Good questions with some bytes changed, cut short or made longer; now and then only noise. */
function* damagedPackets(seed: number, count: number): Generator<Buffer> {
  const random = seededRandom(seed)
  const below = (limit: number) => Math.floor(random() * limit)
  const noise = (length: number) => Buffer.from(Array.from({ length }, () => below(256)))
  for (let n = 0; n < count; n++) {
    const bytes = n % 20 === 0 ? noise(60) : Buffer.concat([GOOD, noise(below(2) * below(40))])
    for (let changes = 1 + below(3); changes > 0; changes--)
      bytes[below(bytes.length)] = [0, 1, 12, 42, 46, 0xc0, 0xff][below(14)] ?? below(256)
    yield below(4) === 0 ? bytes.subarray(0, below(bytes.length)) : bytes
  }
}

function framed(message: Buffer): Buffer {
  return Buffer.concat([Buffer.from([message.length >> 8, message.length & 255]), message])
}

async function connected({ host, port }: DnsAddress): Promise<Socket> {
  const socket = connect({ host, port, noDelay: true }).on('error', () => {})
  await once(socket, 'connect')
  return socket
}

/** @returns the ids of the answers that came until the server closed the connection */
async function idsUntilClosed(socket: Socket): Promise<number[]> {
  const chunks: Buffer[] = []
  await new Promise(closed =>
    socket.on('data', (chunk: Buffer) => chunks.push(chunk)).on('close', closed),
  )
  const [bytes, ids] = [Buffer.concat(chunks), [] as number[]]
  for (let at = 0; at < bytes.length; at += 2 + bytes.readUInt16BE(at))
    ids.push(bytes.readUInt16BE(at + 2))
  return ids
}

t.test('a damaged packet gets a readable answer that is no longer than itself', async t => {
  const faults = new Set<string | null>()
  const wrong: string[] = []
  for (const bytes of damagedPackets(1, cases(30_000))) {
    if (!isQuestion(bytes)) continue
    const query = readQuery(bytes)
    const reply = encodeReply(query, { rcode: query.fault ?? 'SERVFAIL' })
    faults.add(query.fault)
    const isReadable = query.questionEnd === 12 || readQuery(reply).name === query.name
    if (isQuestion(reply) || !isReadable || reply.length > bytes.length)
      wrong.push(bytes.toString('hex'))
  }
  t.strictSame(wrong, [])
  if (isDeep) t.strictSame([...faults].sort(), ['BADVERS', 'FORMERR', 'NOTIMP', 'REFUSED', null])
  t.not(readQuery(questionFor('\u212a.example')).name, 'k.example', 'only ASCII has case')
})

t.test('a node', async t => {
  const [node] = await startDnsNodes(t, 1)
  const { ip } = await allocate(node.url, {
    network_id: await createCorpZone(node.url),
    hostname: 'web',
  })
  const dropped = (reason: string) =>
    metricOf(node.url, `ipam_dns_dropped_total{reason="${reason}"}`)

  t.test('answers after damaged packets, and meets no bug', async t => {
    const packets = [...damagedPackets(2, 3000)]
    while (packets.length > 0) await exchange(node, [...packets.splice(0, 20), GOOD])
    t.strictSame((await ask(node, 'web.corp.example')).addresses, [ip])
    t.notMatch(logOf(node.daemon), 'could not be answered')
  })

  t.test('answers frames however they are cut, and ignores a last half one', async t => {
    const socket = await connected(node)
    const ids = idsUntilClosed(socket)
    const frames = Buffer.concat([1, 2, 3, 4].map(id => framed(questionFor('corp.example', id))))
    for (const byte of frames.subarray(0, 50))
      await new Promise(written => socket.write(Buffer.from([byte]), written))
    socket.end(frames.subarray(50, -5))
    t.strictSame(await ids, [1, 2, 3])
  })

  t.test('closes on an empty or long frame, and outlives a reset', async t => {
    for (const length of [0, 4097]) {
      const socket = await connected(node)
      socket.write(framed(Buffer.alloc(length)))
      t.strictSame(await idsUntilClosed(socket), [])
    }
    t.equal(await dropped('too-long'), 1)
    const socket = await connected(node)
    socket.write(Buffer.concat(Array(100).fill(framed(GOOD))))
    await once(socket, 'data')
    socket.resetAndDestroy()
    t.equal((await ask(node, 'web.corp.example')).rcode, 'NOERROR')
  })

  t.test('says that its port is in use', async t => {
    const [{ options }] = (await makeCluster({ directory: temporaryDirectory(t), nodes: 1 })) as [
      Daemon,
    ]
    const environment = { IPAM_DNS_LISTEN: `127.0.0.1:${node.port}` }
    const second = new Daemon({ ...options, environment })
    killOnTeardown(t, [second])
    second.start()
    t.not(await second.exited(), 0)
    const message = '(dns.listen): another program or node uses it'
    t.ok(await until(message, () => logOf(second).includes(message)))
  })

  t.test('takes 256 connections, and stops cleanly with them open', async t => {
    const sockets: Socket[] = []
    for (let n = 0; n < 260; n++) sockets.push((await connected(node)).resume())
    await until('four are turned away', async () => (await dropped('too-many-connections')) >= 4)
    t.equal(await node.daemon.end('SIGTERM'), 0)
    for (const socket of sockets) socket.destroy()
  })
})

t.test('a peer that does not read holds up only itself, and is closed', async t => {
  const [port = 0] = await freePorts(1)
  const address = { host: '127.0.0.1', port }
  let questionCount = 0
  const receiver: Receiver = {
    allows: () => true,
    countDrop: () => {},
    receive(_bytes, asker) {
      questionCount += 1
      asker.finish(Buffer.alloc(60_000))
    },
  }
  t.teardown(await listenTcp(address, receiver, 200))
  const socket = await connected(address)
  socket.write(Buffer.concat(Array(2000).fill(framed(GOOD))))
  await until('writing fails', () => !socket.write(Buffer.alloc(1)) && socket.destroyed)
  t.ok(questionCount < 2000, `${questionCount} answers fill the system's buffers`)
})

t.test('dns.listen takes exact addresses only', async t => {
  const load = (IPAM_DNS_LISTEN: string) =>
    loadConfig({ file: null, environment: { IPAM_DNS_LISTEN }, flags: {} }).config.dns
  for (const wildcard of ['0.0.0.0:53', '[::]:53', '[0::0]:53', '[::ffff:0.0.0.0]:53'])
    t.throws(() => load(wildcard), /List the exact addresses/, wildcard)
  t.throws(() => load('localhost:53'), /give an IP address/)
  t.throws(() => load('127.0.0.1:0'), /give a port/)
  const allows = allowList([...load('[::1]:53').allow, '203.0.113.9/24', 'fe80::/10'])
  const inside = ['127.0.0.2', '172.31.0.1', '::1', 'fd00::1', '203.0.113.1', 'fe80::1%lo']
  const outside = ['172.32.0.1', '198.51.100.1', '2001:db8::1', '::2', '']
  t.strictSame([...inside, ...outside].filter(allows), inside)
})
