// Parses and encodes DHCPv4 messages (RFC 2131, section 2). IPv4 addresses are numbers, and 0 means "no address".

import { layOutOptions, optionSizeOf, type SizedOption, spareRoomOf } from '../../lib/index.js'
import { NO_MAC } from '../../service/index.js'
import type { Cause } from '../diagnostics/dropped-packets.js'
import { hasBadLink, linkIn } from './relay-options.js'

export const [SERVER_PORT, CLIENT_PORT] = [67, 68]
export const BROADCAST = 0xffffffff

export const codes = {
  mask: 1,
  router: 3,
  dnsServers: 6,
  hostname: 12,
  domain: 15,
  ntpServers: 42,
  requested: 50,
  leaseTime: 51,
  overload: 52,
  type: 53,
  serverId: 54,
  wanted: 55,
  sizeMax: 57,
  renewTime: 58,
  rebindTime: 59,
  vendorClass: 60,
  clientId: 61,
  userClass: 77,
  fqdn: 81,
  relayAgent: 82,
  architecture: 93,
  networkInterface: 94,
  machineId: 97,
  subnet: 118,
  search: 119,
  routes: 121,
} as const

const requestTypes = {
  1: 'discover',
  3: 'request',
  4: 'decline',
  7: 'release',
  8: 'inform',
} as const
const replyTypes = { offer: 2, ack: 5, nak: 6 } as const
export const messageTypes = [...Object.values(requestTypes), ...Object.keys(replyTypes)]

export type Option = SizedOption

type RequestType = (typeof requestTypes)[keyof typeof requestTypes]

/** The fields that can be extracted from any packet, even a malformed one. Those that are missing have a default. */
export type PacketSummary = {
  readonly type: RequestType | 'bootp' | 'unknown'
  /** Combines `xid` and `secs`. Relays change neither, so all copies of a packet have the same value. */
  readonly packetId: number
  readonly ciaddr: number
  readonly giaddr: number
  /** As in `aa:bb:cc:dd:ee:ff`. */
  readonly mac: string
  readonly requested: number
  /** The client's network, if option 82 or 118 names it. */
  readonly link: number
  readonly options: ReadonlyMap<number, Buffer>
}

export type Request = PacketSummary & {
  readonly type: RequestType
  readonly bytes: Buffer
  /** Option 61 in hex. */
  readonly clientId: string | null
  readonly serverId: number
}

export type Unreadable = PacketSummary & { readonly flaw: Cause }

export type Reply = {
  readonly type: keyof typeof replyTypes
  readonly serverId: number
  readonly yiaddr?: number
  readonly boot?: { readonly server: number; readonly file: string } | null
  /** In order of priority: an option is omitted if it does not fit after those before it. */
  readonly options?: readonly Option[]
}

const at = {
  operation: 0,
  hardwareType: 1,
  hardwareLength: 2,
  xid: 4,
  flags: 10,
  ciaddr: 12,
  yiaddr: 16,
  siaddr: 20,
  giaddr: 24,
  chaddr: 28,
  sname: 44,
  file: 108,
  cookie: 236,
  options: 240,
} as const
const [REQUEST, ETHERNET, MAC_BYTES] = [1, 1, 6]
const REPLY = 2
/** Some Wi-Fi and other IEEE 802 clients have this type, and a MAC like any other. */
const IEEE_802 = 6
const COOKIE = 0x63825363
const BROADCAST_FLAG = 0x8000
const [PAD, END] = [0, 255]
const VALUE_BYTES_MAX = 255
/**
 * The header fields that can carry options too (option overload), in parsing order. `bit` is their flag in option 52.
 */
const OVERLOAD_FIELDS = [
  { name: 'field file', bit: 1, start: at.file, end: at.cookie },
  { name: 'field sname', bit: 2, start: at.sname, end: at.file },
] as const
const IP_AND_UDP_BYTES = 28
/**
 * Message sizes in bytes. Relays may drop a message shorter than `min` (RFC 1542), every client accepts `usual`, and
 * `max` fills an Ethernet frame.
 */
const sizes = { min: 300, usual: 548, max: 1472 }
const FIXED_LENGTHS = [
  [codes.overload, 1, 'overload'],
  [codes.type, 1, 'message type'],
  [codes.serverId, 4, 'server identifier'],
] as const

/**
 * Parses a packet. The result is `Unreadable` unless it is a valid DHCP request from an Ethernet client.
 * @param source the packet's source address
 */
export function readRequest(bytes: Buffer, source = 0): Request | Unreadable {
  const options = new Map<number, Buffer>()
  const flaw = checkHeader(bytes) ?? readOptions(bytes, options) ?? checkOptions(options)
  if (flaw !== null) {
    const heard = readPacketSummary(bytes, options)
    return { ...heard, type: flaw.reason === 'bootp' ? 'bootp' : heard.type, flaw }
  }
  const heard = readPacketSummary(bytes, options)
  // Some clients leave `ciaddr` out of an INFORM, so the source address is used instead.
  const usesSourceAddress = heard.type === 'inform' && heard.ciaddr === 0 && heard.giaddr === 0
  return Object.assign(heard, {
    type: typeOf(options) as RequestType,
    bytes,
    ciaddr: usesSourceAddress ? source : heard.ciaddr,
    clientId: clientIdOf(bytes, options),
    serverId: options.get(codes.serverId)?.readUInt32BE() ?? 0,
  })
}

function clientIdOf(bytes: Buffer, options: PacketSummary['options']): string | null {
  const sent = options.get(codes.clientId)
  // Some devices send an empty identifier, or only its type byte, which cannot distinguish clients.
  if (sent !== undefined && sent.length > 1) return sent.toString('hex')
  // If the hardware address is longer than six bytes, the first six are used as the MAC address. The remaining bytes
  // may distinguish clients, so unless they are zero, the whole address becomes the client identifier.
  const end = at.chaddr + Number(bytes[at.hardwareLength])
  if (bytes.subarray(at.chaddr + MAC_BYTES, end).every(byte => byte === 0)) return null
  return (
    bytes.toString('hex', at.hardwareType, at.hardwareLength) +
    bytes.toString('hex', at.chaddr, end)
  )
}

/** Accepts any input without throwing, so that malformed packets can be logged too. */
export function readPacketSummary(
  bytes: Buffer,
  options: PacketSummary['options'] = new Map(),
): PacketSummary {
  const hasHeader = bytes.length >= at.chaddr + MAC_BYTES
  const hasMac = hasHeader && (isMacType(bytes) || bytes[at.hardwareLength] === MAC_BYTES)
  const requested = options.get(codes.requested)
  return {
    type: typeOf(options) ?? 'unknown',
    packetId: hasHeader ? bytes.readUIntBE(at.xid, at.flags - at.xid) : 0,
    ciaddr: hasHeader ? bytes.readUInt32BE(at.ciaddr) : 0,
    giaddr: hasHeader ? bytes.readUInt32BE(at.giaddr) : 0,
    mac: hasMac
      ? bytes.toString('hex', at.chaddr, at.chaddr + MAC_BYTES).replace(/..\B/g, '$&:')
      : NO_MAC,
    requested: requested?.length === 4 ? requested.readUInt32BE() : 0,
    link: linkIn(options.get(codes.relayAgent), options.get(codes.subnet)),
    options,
  }
}

function isMacType(bytes: Buffer): boolean {
  return bytes[at.hardwareType] === ETHERNET || bytes[at.hardwareType] === IEEE_802
}

function typeOf(options: PacketSummary['options']): RequestType | undefined {
  return requestTypes[options.get(codes.type)?.[0] as keyof typeof requestTypes]
}

function checkHeader(bytes: Buffer): Cause | null {
  const { length } = bytes
  // A BOOTP packet may end after the fixed fields, so only a packet shorter than those is truncated.
  if (length < at.cookie) {
    const sentence = `The packet is cut short: it has ${length} bytes, and DHCP needs over ${at.options}.`
    return { reason: 'too-short', sentence }
  }
  if (length > sizes.max) {
    const sentence = `The packet has ${length} bytes, but only ${sizes.max} fit an Ethernet frame.`
    return { reason: 'too-long', sentence }
  }
  if (bytes[at.operation] !== REQUEST) return { reason: 'not-a-request' }
  const [type, size] = [bytes[at.hardwareType], bytes[at.hardwareLength]]
  const holdsMac = Number(size) >= MAC_BYTES && Number(size) <= at.sname - at.chaddr
  if (!isMacType(bytes) || !holdsMac) {
    const sentence = `The client has hardware type ${type} with an address of ${size} bytes. Only Ethernet is served: type 1 or 6, with 6 to 16 bytes.`
    return { reason: 'other-hardware', sentence }
  }
  if (length >= at.options && bytes.readUInt32BE(at.cookie) === COOKIE) return null
  const sentence = 'The packet lacks the magic cookie of DHCP, so it is BOOTP, which is not served.'
  return { reason: 'bootp', sentence }
}

/** Adds the packet's options to `options`, and stops at the first malformed one, whose error it returns. */
export function readOptions(bytes: Buffer, options: Map<number, Buffer>): Cause | null {
  const readField = (start: number, end: number, name: string): Cause | null => {
    for (let next = start; next < end && bytes[next] !== END;) {
      const code = bytes[next++] as number
      if (code === PAD) continue
      const valueEnd = next + 1 + (bytes[next] ?? 0)
      if (valueEnd > end) return badOption(code, `runs past the end of the ${name}`)
      const [earlier, value] = [options.get(code), bytes.subarray(next + 1, valueEnd)]
      // The parts of a repeated option are one value (RFC 3396).
      options.set(code, earlier === undefined ? value : Buffer.concat([earlier, value]))
      next = valueEnd
    }
    return null
  }
  let flaw = readField(at.options, bytes.length, 'packet')
  const overload = options.get(codes.overload)?.[0] ?? 0
  for (const { name, bit, start, end } of OVERLOAD_FIELDS)
    if (overload & bit) flaw ??= readField(start, end, name)
  return flaw
}

function checkOptions(options: PacketSummary['options']): Cause | null {
  for (const [code, wanted, name] of FIXED_LENGTHS) {
    const length = options.get(code)?.length ?? wanted
    if (length !== wanted)
      return badOption(code, `(${name}) has a length of ${length}, but must have ${wanted}`)
  }
  const type = options.get(codes.type)?.[0]
  if (type === undefined) return { reason: 'bootp' }
  if (typeOf(options) === undefined) {
    const sentence = `Option 53 has the message type ${type}. Only DISCOVER, REQUEST, DECLINE, RELEASE and INFORM are served.`
    return { reason: 'unknown-message', sentence }
  }
  if (!hasBadLink(options.get(codes.relayAgent))) return null
  return badOption(
    codes.relayAgent,
    '(relay agent information) has a link selection that is no address',
  )
}

function badOption(option: number, what: string): Cause {
  const sentence = `The packet is malformed: option ${option} ${what}.`
  return { reason: 'bad-option', sentence, option }
}

const ECHOES = [codes.clientId, codes.relayAgent]
/** Option 118 is honoured only in relayed packets. Echoing it signals that it was honoured. */
const RELAYED_ECHOES = [codes.clientId, codes.subnet, codes.relayAgent]

/** Echoed options can make a reply larger than the client accepts, but they are bounded by the request's size. */
const scratch = Buffer.alloc(sizes.max + at.options)

export function encodeReply(request: Request, reply: Reply): Buffer {
  const bytes = scratch.fill(0, 0, sizes.min)
  bytes[at.operation] = REPLY
  request.bytes.copy(bytes, at.hardwareType, at.hardwareType, at.hardwareLength + 1)
  bytes.writeUInt32BE(request.bytes.readUInt32BE(at.xid), at.xid)
  // The relay must broadcast the reply if the client's address is wrong (RFC 2131, 4.3.2) or unknown.
  const isUnreachable = reply.type === 'nak' || (request.type === 'inform' && request.ciaddr === 0)
  const flag = isUnreachable && request.giaddr !== 0 ? BROADCAST_FLAG : 0
  bytes.writeUInt16BE(request.bytes.readUInt16BE(at.flags) | flag, at.flags)
  if (reply.type === 'ack') bytes.writeUInt32BE(request.ciaddr, at.ciaddr)
  bytes.writeUInt32BE(reply.yiaddr ?? 0, at.yiaddr)
  request.bytes.copy(bytes, at.giaddr, at.giaddr, at.sname)
  if (reply.boot) {
    bytes.writeUInt32BE(reply.boot.server, at.siaddr)
    bytes.write(reply.boot.file, at.file, at.cookie - at.file - 1)
  }
  bytes.writeUInt32BE(COOKIE, at.cookie)
  return Buffer.from(bytes.subarray(0, Math.max(sizes.min, writeOptions(bytes, request, reply))))
}

/** @returns the offset after the last option */
function writeOptions(bytes: Buffer, request: Request, reply: Reply): number {
  // These options must be echoed (RFC 6842, RFC 3011, RFC 3046), so their space is reserved first.
  const echoes = echoesOf(request, request.giaddr === 0 ? ECHOES : RELAYED_ECHOES)
  const sizeMax = request.options.get(codes.sizeMax)
  const asked = sizeMax?.length === 2 ? sizeMax.readUInt16BE() - IP_AND_UDP_BYTES : 0
  const size = Math.min(Math.max(asked, sizes.usual), sizes.max)
  const endMax = echoes.reduce((rest, option) => rest - sizeOf(option), size - 1)
  let end = writeOption(bytes, at.options, [codes.type, Buffer.of(replyTypes[reply.type])])
  end = writeOption(bytes, end, [codes.serverId, words([reply.serverId])])
  const spare = spareRoomOf({ hasBootFile: Boolean(reply.boot?.file) })
  const { fields } = layOutOptions(reply.options ?? [], { options: endMax - end, spare })
  let overload = 0
  for (const [n, { bit, start }] of OVERLOAD_FIELDS.entries()) {
    const moved = fields[n + 1] ?? []
    if (moved.length === 0) continue
    writeField(bytes, start, moved)
    overload |= bit
  }
  if (overload !== 0) end = writeOption(bytes, end, [codes.overload, Buffer.of(overload)])
  return writeField(bytes, end, [...(fields[0] ?? []), ...echoes])
}

/** @returns the offset after the END option */
function writeField(bytes: Buffer, start: number, options: readonly Option[]): number {
  const end = options.reduce((next, option) => writeOption(bytes, next, option), start)
  return bytes.writeUInt8(END, end)
}

function sizeOf([, { length }]: Option): number {
  return optionSizeOf(length)
}

function writeOption(bytes: Buffer, start: number, [code, value]: Option): number {
  const length = Math.min(value.length, VALUE_BYTES_MAX)
  bytes[start] = code
  bytes[start + 1] = length
  const end = start + 2 + value.copy(bytes, start + 2, 0, length)
  return length === value.length ? end : writeOption(bytes, end, [code, value.subarray(length)])
}

/** The options with these codes that the request contains, for copying into the reply. */
export function echoesOf(request: Request, wanted: readonly number[]): Option[] {
  const present = wanted.filter(code => request.options.has(code))
  return present.map(code => [code, request.options.get(code) as Buffer])
}

/** Encodes addresses or durations as 32-bit big-endian integers. */
export function words(values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(4 * values.length)
  for (const [n, value] of values.entries()) bytes.writeUInt32BE(value, 4 * n)
  return bytes
}
