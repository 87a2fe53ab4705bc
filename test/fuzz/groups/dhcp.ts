// DHCP messages, through the decoder, the responder and the ledger to the encoded reply.
// An input is one byte that says whether the packet was broadcast, followed by the packet.
import assert from 'node:assert/strict'
import { silenceOf } from '../../../src/dhcp/diagnostics/dropped-packets.js'
import type { Answer } from '../../../src/dhcp/responder.js'
import { codes, type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import { optionSizeOf } from '../../../src/lib/index.js'
import { US } from '../../dhcp/desk.js'
import { type Message, numberOf, octets, option, packet, readReply } from '../../dhcp/messages.js'
import { openSite, type Site } from '../dhcp/site.js'
import type { FuzzTarget, Outcome } from '../target.js'

const BROADCAST_MODE = 1
const FRAME_BYTES_MAX = 1472
const USUAL_BYTES_MAX = 548
const IP_AND_UDP_BYTES = 28
/** The header, the message type, the server identifier, the overload option and the end mark. */
const FIXED_BYTES = 253
const ECHOED_CODES = [codes.clientId, codes.subnet, codes.relayAgent]
/** Later packets meet the leases of earlier ones, until the site is replaced after this many requests. */
const REQUESTS_PER_SITE = 2000
const STEP_MS = 5000

const RELAY = '10.3.0.1'
const taking = { type: 'request', server: US, requested: '10.1.0.100' } as const
const pxe = [option(60, 'PXEClient:Arch:00007'), option(93, [0, 7]), option(97, '\0machine')]
const relayAgent = [option(1, 'port7'), option(5, octets('10.1.0.0')), option(11, octets(RELAY))]
const longOption = (code: number): number[] => option(code, 'x'.repeat(255))
const MESSAGES: readonly Message[] = [
  { type: 'discover' },
  { type: 'discover', client: 9, raw: option(55, [1, 3, 6, 12, 15, 43, 224]) },
  { type: 'discover', raw: [...pxe.flat(), ...option(77, 'iPXE'), ...option(57, [5, 220])] },
  { type: 'discover', raw: [...option(60, 'HTTPClient'), ...option(93, [0, 16])] },
  { type: 'discover', raw: [...option(60, 'phone'), ...option(77, '\x02it\x03lab')] },
  { type: 'discover', giaddr: RELAY, raw: option(82, [...relayAgent.flat(), 19, 0]) },
  { type: 'discover', giaddr: RELAY, raw: option(118, octets('10.2.0.0')) },
  { ...taking, raw: option(12, 'till-1') },
  { ...taking, raw: option(81, '\x05\0\0\x02pc\x04corp\x07example\0') },
  { ...taking, raw: [...option(81, '\0\0\0pc.corp'), ...option(61, '\0one'), ...option(61, 'x')] },
  { ...taking, requested: '10.3.0.100', giaddr: RELAY, raw: option(82, option(2, 'switch')) },
  { ...taking, requested: '10.1.0.102', client: 3, raw: [61, 61, 82, 12].flatMap(longOption) },
  { type: 'request', requested: '10.1.0.101', client: 2 },
  { type: 'request', ciaddr: '10.1.0.100' },
  { type: 'inform', ciaddr: '10.1.0.99', client: 9 },
  { type: 'release', ciaddr: '10.1.0.100', server: US },
  { type: 'decline', requested: '10.1.0.101', client: 2, server: US },
]

function seeds(): Buffer[] {
  const overloaded = packet({ ...taking, raw: option(52, [3]) })
  overloaded.set([...option(12, 'in-file'), 255], 108)
  overloaded.set([...option(61, '\0in-sname'), 255], 44)
  const inputOf = (bytes: Buffer, isBroadcast: boolean): Buffer =>
    Buffer.concat([Buffer.of(isBroadcast ? BROADCAST_MODE : 0), bytes])
  return [
    ...MESSAGES.map(message => inputOf(packet(message), !message.ciaddr && !message.giaddr)),
    inputOf(overloaded, true),
  ]
}

export async function createTarget(): Promise<FuzzTarget> {
  let site = await openSite()
  const close = (): Promise<void> => site.gateway.store.close()
  return {
    seeds: seeds(),
    keywords: ['PXEClient', 'HTTPClient', 'iPXE', 'phone', 'till', 'port7', 'bell', 'wpad', 'xn--'],
    inputBytesMax: FRAME_BYTES_MAX + 16,
    async run(input) {
      if (site.decisions.length >= REQUESTS_PER_SITE) {
        await close()
        site = await openSite()
      }
      return receive(site, input.subarray(1), ((input[0] ?? 0) & BROADCAST_MODE) !== 0)
    },
    close,
  }
}

async function receive(site: Site, bytes: Buffer, isBroadcast: boolean): Promise<Outcome> {
  const request = readRequest(bytes, numberOf('10.1.0.7'))
  if ('flaw' in request) {
    const { sentence } = silenceOf(request, request.flaw, { timeMs: 0, networkId: null })
    assert.doesNotMatch(sentence, /undefined|NaN|\[object/)
    return 'refusal'
  }
  site.gateway.timeMs += STEP_MS
  const answer = await site.responder.handle(request, {
    local: numberOf(US),
    name: 'e0',
    mask: 0xffffff00,
    source: request.giaddr || request.ciaddr,
    sourcePort: 1067,
    isBroadcast,
  })
  assert.notEqual(site.reason(), 'failed', 'the ledger failed on, or refused, a malformed command')
  if (answer !== null) checkAnswer(request, answer)
  return 'result'
}

function checkAnswer(request: Request, { type, bytes, yiaddr }: Answer): void {
  const { hex } = readReply(bytes)
  assert.ok(bytes.length <= replyBytesMax(request), `the reply has ${bytes.length} bytes`)
  assert.ok(hex[codes.type] && hex[codes.serverId], 'the reply names its type and its server')
  for (const code of [codes.clientId, codes.relayAgent])
    assert.equal(hex[code], request.options.get(code)?.toString('hex'), `option ${code} is echoed`)
  if (type !== 'nak') assert.ok(hex[codes.mask], 'the reply has a subnet mask')
  if (yiaddr !== 0) assert.ok(hex[codes.leaseTime], 'an address comes with a lease time')
}

/** A reply exceeds the size that the client accepts only if the options that must be echoed leave no choice. */
function replyBytesMax({ options }: Request): number {
  const sizeMax = options.get(codes.sizeMax)
  const asked = sizeMax?.length === 2 ? sizeMax.readUInt16BE() - IP_AND_UDP_BYTES : 0
  const echoes = ECHOED_CODES.flatMap(code => options.get(code) ?? [])
  const needed = echoes.reduce((sum, { length }) => sum + optionSizeOf(length), FIXED_BYTES)
  return Math.max(USUAL_BYTES_MAX, Math.min(asked, FRAME_BYTES_MAX), needed)
}
