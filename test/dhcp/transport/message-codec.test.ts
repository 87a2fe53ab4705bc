// What the DHCP codec accepts, and that no packet makes it or the responder throw.

import { reasons } from '../../../src/dhcp/diagnostics/reasons.js'
import {
  encodeReply,
  type Request,
  readRequest,
  type Unreadable,
} from '../../../src/dhcp/transport/message-codec.js'
import { cases, isDeep } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { BROADCAST, openDesk, US } from '../desk.js'
import { numberOf, option, packet, readReply } from '../messages.js'

const discover = (...raw: number[]) => packet({ type: 'discover', raw })
function changed(bytes: Buffer, at: number, ...values: number[]): Buffer {
  bytes.set(values, at)
  return bytes
}

t.test('a damaged packet is not read, and its flaw is named', async t => {
  const damaged: [Buffer, string, string][] = [
    [Buffer.alloc(0), 'too-short', 'it has 0 bytes'],
    [discover().subarray(0, 235), 'too-short', 'it has 235 bytes'],
    [discover().subarray(0, 239), 'bootp', 'magic cookie'],
    [Buffer.concat([discover(), Buffer.alloc(1300)]), 'too-long', 'has 1544 bytes'],
    [changed(discover(), 0, 2), 'not-a-request', "a server's reply"],
    [changed(discover(), 1, 32), 'other-hardware', 'hardware type 32'],
    [changed(discover(), 2, 17), 'other-hardware', 'of 17 bytes'],
    [changed(discover(), 2, 5), 'other-hardware', 'of 5 bytes'],
    [changed(discover(), 236, 0), 'bootp', 'magic cookie'],
    [changed(discover(), 240, 255), 'bootp', 'option 53'],
    [changed(discover(), 242, 2), 'unknown-message', 'message type 2.'],
    [discover(53, 1, 3), 'bad-option', 'option 53 (message type) has a length of 2'],
    [discover(12).subarray(0, -1), 'bad-option', 'option 12 runs past the end of the packet'],
    [discover(12, 9, 65), 'bad-option', 'option 12 runs past the end of the packet'],
    [discover(54, 5, 10, 1, 0, 1, 1), 'bad-option', 'option 54'],
    [discover(82, 3, 5, 1, 10), 'bad-option', 'option 82'],
    [changed(discover(52, 1, 1), 234, 12, 1), 'bad-option', 'end of the field file'],
  ]
  for (const [bytes, reason, words] of damaged) {
    const { flaw, mac } = readRequest(bytes) as Unreadable
    t.equal(flaw.reason, reason, words)
    t.match(flaw.sentence ?? reasons[flaw.reason].sentence, words)
    t.equal(mac, bytes.length === 0 ? '00:00:00:00:00:00' : '02:00:00:00:00:01')
  }
})

t.test('an odd DISCOVER that dhcpd answers gets an offer', async t => {
  const desk = await openDesk(t)
  desk.allocate('10.1.0.20', { mac: '02:00:00:00:00:01' })
  const arrival = { local: numberOf(US), source: 0, isBroadcast: true }
  for (const [what, bytes, hex] of [
    ['hardware type 6', changed(discover(), 1, 6), {}],
    ['a hardware length of 16', changed(discover(), 2, 16), {}],
    ['an empty option 50', discover(50, 0), {}],
    ['a short option 50', discover(50, 3, 10, 1, 0), {}],
    ['a short option 57', discover(57, 1, 5), {}],
    ['a text as option 82', discover(...option(82, 'port')), { 82: '706f7274' }],
  ] as const) {
    const answer = await desk.responder.handle(readRequest(bytes) as Request, arrival)
    t.has(answer && readReply(answer.bytes), { yiaddr: '10.1.0.20', hex }, what)
    t.same(answer?.bytes.subarray(1, 3), bytes.subarray(1, 3), 'its hardware is sent back')
  }
})

t.test('the rest of a long hardware address tells clients apart', async t => {
  const idOf = (last: number) =>
    (readRequest(changed(changed(discover(), 2, 8), 35, last)) as Request).clientId
  t.strictSame([idOf(0), idOf(7)], [null, '010200000000010007'])
})

t.test('an INFORM without ciaddr is answered at its source, by its relay, or to all', async t => {
  const desk = await openDesk(t)
  const source = numberOf('10.1.0.7')
  const request = readRequest(packet({ type: 'inform' }), source) as Request
  for (const isBroadcast of [true, false]) {
    const answer = await desk.responder.handle(request, {
      local: numberOf(US),
      source,
      isBroadcast,
    })
    t.has(answer, { type: 'ack', address: source, port: 68 })
  }
  const ack = { type: 'ack', hex: { 3: '0a010001' } }
  t.has(await desk.ask({ type: 'inform' }), { ...ack, to: BROADCAST })
  t.has(await desk.ask({ type: 'inform', giaddr: '10.1.0.1' }), {
    ...ack,
    to: '10.1.0.1:67',
    flags: 0x8000,
  })
})

t.test('pads are skipped, parts are joined, and nothing after the end is read', async t => {
  const bytes = discover(0, 61, 1, 1, 0, 0, 52, 1, 3, 61, 1, 2, 255, 50, 99)
  const request = readRequest(changed(changed(bytes, 108, 61, 1, 3), 44, 61, 1, 4))
  t.has(request, { type: 'discover', mac: '02:00:00:00:00:01', clientId: '01020304', requested: 0 })
  t.has(readRequest(discover(61, 0).subarray(0, -1)), { clientId: null })
})

t.test(
  "a reply has the request's transaction, flags and MAC, and long options in parts",
  async t => {
    const request = readRequest(changed(discover(), 10, 0x80)) as Request
    const options = [
      [43, Buffer.alloc(256, 7)],
      [80, Buffer.alloc(0)],
    ] as const
    const bytes = encodeReply(request, { type: 'offer', serverId: 1, options })
    t.equal(bytes.toString('hex', 0, 12), '02010600deadbeef00008000')
    t.equal(bytes.toString('hex', 28, 34), '020000000001')
    t.has(readReply(bytes), { order: [53, 54, 43, 43, 80], hex: { 43: '07'.repeat(256), 80: '' } })
  },
)

t.test('no packet throws, and every answer is sound', async t => {
  const seed = Number(process.env.FUZZ_SEED ?? 1)
  const random = seededRandom(seed)
  const below = (limit: number) => Math.floor(random() * limit)
  const pick = <T>(list: readonly T[]) => list[below(list.length)] as T
  const boot = { server: '10.1.0.5', ipxe: 'a', bios: 'b', uefi: 'c', arm64: 'd' }
  const desk = await openDesk(t, { boot, options: [{ code: 43, hex: 'ab'.repeat(200) }] })
  desk.apply({ type: 'zone.create', name: 'corp.example', set: { networks: ['10.1.0.0/24'] } })
  desk.allocate('10.1.0.99', { mac: '02:00:00:00:00:01' })
  const noise = () =>
    Array.from({ length: pick([0, 1, 2, 3, 4, 7, 255]) }, () => below(pick([4, 256])))
  const someOptions = () =>
    pick([
      () => option(pick([12, 52, 55, 57, 61, 77, 81, 82, 93, 94, 97, below(256)]), noise()),
      () => [...option(61, noise()), ...option(61, noise())],
      () => option(60, 'PXEClient'),
      () => option(12, pick(['a', 'b', 'wpad'])),
    ])()
  const seen = new Set<string>()
  for (let round = 0; round < Number(process.env.FUZZ_ROUNDS ?? cases(5000)); round++) {
    const ip = `10.1.0.${95 + below(20)}`
    const bytes = packet({
      type: pick(['discover', 'request', 'request', 'decline', 'release', 'inform']),
      client: below(12),
      ...pick([{}, { ciaddr: ip }, { requested: ip }, { requested: ip, giaddr: '10.1.0.1' }]),
      ...pick([{}, { server: US }]),
      raw: Array.from({ length: below(5) }, someOptions).flat(),
    })
    for (let count = below(3); count > 0; count--) bytes[below(bytes.length)] = below(256)
    const read = readRequest(random() < 0.1 ? bytes.subarray(0, below(bytes.length)) : bytes)
    const request = 'flaw' in read ? null : read
    desk.gateway.timeMs += 2000
    const arrival = { local: numberOf(US), source: 0, isBroadcast: random() < 0.7 }
    const answer = request && (await desk.responder.handle(request, arrival))
    seen.add(answer?.type ?? (request ? 'silence' : 'damaged'))
    if (answer && (readReply(answer.bytes).size < 300 || answer.bytes.length > 1472))
      t.fail(`${answer.bytes.length} bytes for ${bytes.toString('hex')}`)
  }
  if (isDeep)
    t.same([...seen].sort(), ['ack', 'damaged', 'nak', 'offer', 'silence'], `seed ${seed}`)
  t.notOk(desk.drops.includes('failed'), 'no rule of the ledger met a bug')
})
