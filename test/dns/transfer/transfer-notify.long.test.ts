// NOTIFY as a secondary sees it, and the turns that transfers take.
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import dnsPacket from 'dns-packet'
import type { Test } from 'tap'
import { sourceFor } from '../../../src/dns/transfer/notify-sender.js'
import { deferred, Turns } from '../../../src/lib/index.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { logOf } from '../../system/cluster-of-three.js'
import { allocate } from '../../system/http.js'
import { until } from '../../system/until.js'
import { create, createCorpZone, startDnsNodes } from '../nodes.js'
import { editZone, serialOf, transfer, transferRequest } from './transfer-client.js'

/** @param answersTo is given a plain acknowledgement */
async function listen(t: Test, answersTo: (acknowledgement: Buffer) => Buffer[]) {
  const socket = createSocket('udp4').bind(0, '127.0.0.1')
  t.teardown(() => void socket.close())
  const serials: number[] = []
  socket.on('message', (message, from) => {
    const { id, flags = 0, questions, answers = [] } = dnsPacket.decode(message)
    for (const record of answers)
      if (record.type === 'SOA') serials.push(Number(record.data.serial))
    for (const answer of answersTo(dnsPacket.encode({ type: 'response', id, flags, questions })))
      socket.send(answer, from.port, from.address)
  })
  await once(socket, 'listening')
  return { address: `127.0.0.1:${socket.address().port}`, serials }
}

t.test('NOTIFY is repeated five times unless acknowledged, and changes share one', async t => {
  const [node] = await startDnsNodes(t, 1)
  const random = seededRandom(1996)
  const damage = (message: Buffer): Buffer =>
    Buffer.from(
      message.map(byte => (random() < 0.05 ? random() * 256 : byte)).subarray(0, random() * 50),
    )
  const good = await listen(t, plain => [plain])
  const silent = await listen(t, () => [])
  const unsigned = await listen(t, plain =>
    Array.from({ length: 100 }, () => damage(plain)).concat(plain),
  )
  const network_id = await createCorpZone(node.url)
  const tsig = { name: 'ipam', secret: Buffer.alloc(32).toString('base64') }
  await create(node.url, 'zones', { name: 'signed.example', tsig })
  await editZone(node.url, 'signed.example', { secondaries: [unsigned.address] })
  const startMs = performance.now()
  await editZone(node.url, 'corp.example', {
    secondaries: [good.address, silent.address, '[::1]:9'],
  })
  for (let n = 0; n < 30; n++) await allocate(node.url, { network_id, hostname: `h${n}` })
  const seconds = (performance.now() - startMs) / 1000
  const serial = serialOf(await transfer(node, transferRequest('corp.example')))

  const outcomes = ['no answer', 'not signed with the key', 'no address in dns.listen']
  await until('it gives up', () => outcomes.every(words => logOf(node.daemon).includes(words)))
  t.equal(silent.serials.filter(each => each === serial).length, 6)
  t.equal(good.serials.at(-1), serial)
  t.equal(good.serials.filter(each => each === serial).length, 1)
  t.ok(good.serials.length <= seconds + 2, 'at most one a second')
})

t.test('NOTIFY leaves from the nearest address that can reach the secondary', async t => {
  const hosts = ['127.0.0.1', '::1', '10.0.0.1', '192.168.0.1']
  const rows = {
    '127.0.0.9': '127.0.0.1',
    '10.9.0.53': '10.0.0.1',
    '192.168.7.53': '192.168.0.1',
    '100.64.0.53': '10.0.0.1',
    'fd00::53': null,
  }
  for (const [address, source] of Object.entries(rows)) t.equal(sourceFor(address, hosts), source)
})

t.test('a third transfer waits for a turn, but not for ever', async t => {
  const turns = new Turns(2, 1)
  const [first, second] = [deferred<void>(), deferred<void>()]
  const running = [first, second].map(({ promise }) => turns.run(() => promise))
  const keepAlive = setInterval(() => {}, 1000)
  t.teardown(() => clearInterval(keepAlive))
  await t.rejects(
    turns.run(async () => 'third'),
    /took too long/,
  )
  const fourth = turns.run(async () => 'fourth')
  first.reject(new Error('broken'))
  await t.rejects(running[0] as Promise<void>, /broken/)
  t.equal(await fourth, 'fourth')
  t.equal(await turns.run(async () => 'fifth'), 'fifth')
})
