// Asks over UDP from this process, which is sooner after a write than `dig` can be.
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import dnsPacket from 'dns-packet'
import type { DnsAddress } from './nodes.js'

export type Asked = {
  readonly rcode: string
  readonly addresses: readonly string[]
  /** Whether it has an extended error. */
  readonly isStale: boolean
}

export function questionFor(name: string, id = 1): Buffer {
  const opt = { type: 'OPT', name: '.', udpPayloadSize: 1232 } as dnsPacket.OptAnswer
  const flags = dnsPacket.RECURSION_DESIRED
  return dnsPacket.encode({ id, flags, questions: [{ name, type: 'A' }], additionals: [opt] })
}

/** Sends the packets. @returns the first answer @throws if none comes */
export async function exchange(
  { host, port }: DnsAddress,
  packets: readonly Buffer[],
  timeoutMs = 30_000,
): Promise<Buffer> {
  const socket = createSocket('udp4')
  try {
    await new Promise<void>(connected => socket.connect(port, host, connected))
    for (const packet of packets) socket.send(packet)
    return (await once(socket, 'message', { signal: AbortSignal.timeout(timeoutMs) }))[0]
  } finally {
    socket.close()
  }
}

export async function ask(server: DnsAddress, name: string, timeoutMs?: number): Promise<Asked> {
  const packet = dnsPacket.decode(await exchange(server, [questionFor(name)], timeoutMs))
  const opt = packet.additionals?.find(record => record.type === 'OPT')
  return {
    rcode: (packet as { rcode?: string }).rcode ?? '',
    addresses: packet.answers?.flatMap(record => (record.type === 'A' ? [record.data] : [])) ?? [],
    isStale: opt?.options.some(option => Number(option.code) === 15) ?? false,
  }
}
