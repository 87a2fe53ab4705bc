// Writes, signs and sends DNS updates from this process.
import { once } from 'node:events'
import { connect } from 'node:net'
import { signRequest, type TsigKey } from '../../../src/dns/messages/tsig.js'
import { bytesOf, sized, wireName } from '../../../src/dns/messages/tsig-record.js'
import { rcodes } from '../../../src/dns/wire.js'
import { bytesOfData, numberOfType, parseAddress } from '../../../src/ledger/index.js'
import { exchange } from '../ask.js'
import { create, type DnsAddress } from '../nodes.js'

export const KEY: TsigKey = { name: 'updater', secret: Buffer.alloc(32, 7) }
export const KEY_BODY = {
  name: KEY.name,
  names: ['*'],
  types: ['ANY'],
  secret: KEY.secret.toString('base64'),
}

const CLASSES: { readonly [verb: string]: readonly [withData: number, without: number] } = {
  add: [1, 1],
  delete: [254, 255],
  yes: [1, 255],
  no: [254, 254],
}
const UPDATE = 5 << 11
let lastId = 0

export function addKey(url: string, zone: string, terms: object = {}): Promise<unknown> {
  return create(url, `zones/${zone}/keys`, { ...KEY_BODY, ...terms })
}

/**
 * @param lines such as `add web 60 A 10.0.0.1`, `delete web`, `delete web A`, `yes web TXT "a"` or `no web`, where `yes`
 * and `no` are prerequisites. Owners are relative unless they end in a dot, and compressed as real clients do it.
 */
export function updateOf(zone: string, lines: readonly string[]): Buffer {
  const isPrerequisite = (line: string) => /^(yes|no) /.test(line)
  const sections = [lines.filter(isPrerequisite), lines.filter(line => !isPrerequisite(line))]
  lastId = (lastId + 1) & 0xffff
  const header = [lastId, UPDATE, 1, ...sections.map(({ length }) => length), 0]
  return Buffer.concat([
    ...header.map(value => bytesOf(value, 2)),
    wireName(zone),
    Buffer.from([0, 6, 0, 1]),
    ...sections.flat().map(recordOf),
  ])
}

function recordOf(line: string): Buffer {
  const [verb = '', name = '', ...rest] = line.split(' ')
  const ttl = verb === 'add' ? Number(rest.shift()) : 0
  const [type = 'ANY', ...words] = rest
  const classNumber = CLASSES[verb]?.[words.length > 0 ? 0 : 1] ?? 0
  const data = words.length > 0 ? dataOf(type, words.join(' ')) : Buffer.alloc(0)
  const fixed = [bytesOf(numberOfType(type), 2), bytesOf(classNumber, 2), bytesOf(ttl, 4)]
  return Buffer.concat([ownerOf(name), ...fixed, sized(data)])
}

function ownerOf(name: string): Buffer {
  if (name.endsWith('.')) return wireName(name.slice(0, -1))
  const labels = name === '@' ? [] : [wireName(name).subarray(0, -1)]
  return Buffer.concat([...labels, Buffer.from([0xc0, 12])])
}

function dataOf(type: string, data: string): Buffer {
  const address = /^A+$/.test(type) ? parseAddress(data) : null
  if (address !== null)
    return Buffer.from(
      address.value.toString(16).padStart(address.family === 4 ? 8 : 32, '0'),
      'hex',
    )
  return Buffer.from(
    bytesOfData({ type, data, ...(type === 'TXT' && { strings: data }) }),
    'latin1',
  )
}

export function signed(
  message: Buffer,
  key = KEY,
  algorithm = 'hmac-sha256',
  nowMs = Date.now(),
): Buffer {
  return signRequest(message, key, nowMs, wireName(algorithm)).message
}

/** Over UDP. @returns the response code */
export async function sendUpdate(
  server: DnsAddress,
  message: Buffer,
  timeoutMs?: number,
): Promise<string> {
  return rcodeOf(await exchange(server, [message], timeoutMs))
}

export function rcodeOf(answer: Buffer): string {
  const code = answer.readUInt16BE(2) & 15
  return Object.entries(rcodes).find(([, value]) => value === code)?.[0] ?? String(code)
}

export type Connection = {
  /** @returns the response code @throws if the connection ends */
  send(message: Buffer): Promise<string>
  close(): void
}

export async function connectTo({ host, port }: DnsAddress): Promise<Connection> {
  const socket = connect({ host, port, noDelay: true })
  await once(socket, 'connect')
  const chunks = socket.on('error', () => {})[Symbol.asyncIterator]()
  return {
    async send(message) {
      socket.write(sized(message))
      let frame = Buffer.alloc(0)
      while (frame.length < 2 || frame.length < 2 + frame.readUInt16BE()) {
        const { value, done } = await chunks.next()
        if (done) throw new Error('The connection has ended.')
        frame = Buffer.concat([frame, value])
      }
      return rcodeOf(frame.subarray(2))
    },
    close: () => socket.destroy(),
  }
}
