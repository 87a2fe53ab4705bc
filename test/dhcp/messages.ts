// Writes requests and reads replies apart from the server's codec, so that a mistake in it does not cancel out.

const TYPES = { discover: 1, request: 3, decline: 4, release: 7, inform: 8 }

export type Message = {
  readonly type: keyof typeof TYPES
  /** The last bytes of its MAC. */
  readonly client?: number
  readonly ciaddr?: string
  readonly giaddr?: string
  readonly requested?: string
  readonly server?: string
  /** Written as they are, before the end. */
  readonly raw?: readonly number[]
}

export const octets = (address: string): number[] => address.split('.').map(Number)
export const numberOf = (address: string): number => Buffer.from(octets(address)).readUInt32BE()
export const textOf = (address: number): string =>
  [24, 16, 8, 0].map(n => (address >>> n) & 255).join('.')

export function option(code: number, value: string | readonly number[]): number[] {
  const bytes = typeof value === 'string' ? [...Buffer.from(value, 'latin1')] : value
  return [code, bytes.length, ...bytes]
}

export function packet({
  type,
  client = 1,
  ciaddr,
  giaddr,
  requested,
  server,
  raw = [],
}: Message): Buffer {
  const head = Buffer.alloc(240)
  head.set([1, 1, 6, 0, 0xde, 0xad, 0xbe, 0xef])
  if (ciaddr) head.set(octets(ciaddr), 12)
  if (giaddr) head.set(octets(giaddr), 24)
  head[28] = 2
  head.writeUInt32BE(client, 30)
  head.set([99, 130, 83, 99], 236)
  const options = [
    option(53, [TYPES[type]]),
    requested ? option(50, octets(requested)) : [],
    server ? option(54, octets(server)) : [],
  ]
  return Buffer.concat([head, Buffer.from([...options.flat(), ...raw, 255])])
}

/**
 * `order` has a code for each part of a split option; `hex` has the parts joined, and lacks option 52.
 * @throws if a field with options has no end
 */
export function readReply(bytes: Buffer) {
  const order: number[] = []
  const parts: { [code: number]: string } = {}
  const readOptions = (field: Buffer): void => {
    for (let at = 0; field.readUInt8(at) !== 255; at += 2 + field.readUInt8(at + 1)) {
      const code = field.readUInt8(at)
      order.push(code)
      parts[code] =
        (parts[code] ?? '') + field.toString('hex', at + 2, at + 2 + field.readUInt8(at + 1))
    }
  }
  readOptions(bytes.subarray(240))
  const overload = Number(parts[52] ?? 0)
  const readText = (bit: number, start: number, end: number): string => {
    if ((overload & bit) === 0) return bytes.toString('latin1', start, bytes.indexOf(0, start))
    readOptions(bytes.subarray(start, end))
    return ''
  }
  const file = readText(1, 108, 236)
  const sname = readText(2, 44, 108)
  const { 52: _, ...hex } = parts
  const [ciaddr, yiaddr, siaddr, giaddr] = [12, 16, 20, 24].map(at =>
    textOf(bytes.readUInt32BE(at)),
  )
  const seconds = hex[51] === undefined ? null : Number.parseInt(hex[51], 16)
  return {
    size: bytes.length,
    flags: bytes.readUInt16BE(10),
    ciaddr,
    yiaddr,
    siaddr,
    giaddr,
    file,
    sname,
    order,
    hex,
    seconds,
  }
}
