// Asks for transfers from this process, and sets up what the tests of transfers share.
import { connect } from 'node:net'
import dnsPacket, { type Answer } from 'dns-packet'
import { call } from '../../system/http.js'
import type { DnsAddress } from '../nodes.js'

export type Transfer = {
  readonly rcode: string
  /** Such as `web.corp.example A "10.0.0.1"`, or `SOA 7`. */
  readonly lines: readonly string[]
  readonly messageSizes: readonly number[]
}

/** @param serial asks for an IXFR */
export function transferRequest(name: string, serial?: number): Buffer {
  const data = { mname: 'x', rname: 'x', serial: serial ?? 0 }
  return dnsPacket.streamEncode({
    questions: [{ name, type: serial === undefined ? 'AXFR' : 'IXFR' }],
    authorities: serial === undefined ? [] : [{ name, type: 'SOA', data }],
  })
}

/** @param onMessage is awaited after each message */
export async function transfer(
  { host, port }: DnsAddress,
  request: Buffer,
  onMessage: (count: number) => unknown = () => {},
  show: (record: Answer) => string = lineOf,
): Promise<Transfer> {
  let [rcode, unread] = ['', Buffer.alloc(0)]
  const [lines, messageSizes]: [string[], number[]] = [[], []]
  // The node closes a half-closed connection when it has answered.
  for await (const chunk of connect(port, host).end(request)) {
    unread = Buffer.concat([unread, chunk])
    while (unread.length >= 2 && unread.length >= 2 + unread.readUInt16BE()) {
      const size = unread.readUInt16BE()
      const packet = dnsPacket.decode(unread.subarray(2, 2 + size))
      unread = unread.subarray(2 + size)
      rcode = (packet as { rcode?: string }).rcode ?? ''
      lines.push(...(packet.answers ?? []).map(show))
      await onMessage(messageSizes.push(size))
    }
  }
  return { rcode, lines, messageSizes }
}

/** Each line but an SOA's ends in its TTL. */
export function transferWithTtls(server: DnsAddress, request: Buffer): Promise<Transfer> {
  const show = (record: Answer) =>
    record.type === 'SOA' || !('ttl' in record) ? lineOf(record) : `${lineOf(record)} ${record.ttl}`
  return transfer(server, request, undefined, show)
}

function lineOf(record: Answer): string {
  if (record.type === 'SOA') return `SOA ${record.data.serial}`
  return `${record.name} ${record.type} ${JSON.stringify('data' in record && record.data)}`
}

export function serialOf({ lines }: Transfer): number {
  return Number(lines[0]?.slice('SOA '.length))
}

/** @throws unless the status is 200 */
export async function editZone(url: string, name: string, body: object): Promise<void> {
  const answer = await call(url, `/api/v1/zones/${name}`, { method: 'PATCH', body })
  if (answer.status !== 200) throw new Error(`${name}: ${JSON.stringify(answer.body)}`)
}
