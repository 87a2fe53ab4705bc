// Asks the API and a responder on the same store about one client, and gives both answers in one form.
import type { Api } from '../../../src/client/index.js'
import { Responder } from '../../../src/dhcp/responder.js'
import { type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import type { Harness } from '../../http/harness.js'
import { type Message, numberOf, option, packet, readReply } from '../messages.js'
import { FakeProber } from '../probing/fake-prober.js'
import { relayOf, type Visitor } from '../sites/site.js'

const SERVER = '192.0.2.1'

/** null is silence. */
type Told = { ip: string; server: string; file: string; options: [number, string][] } | null

export function responderOn({ gateway }: Harness): Responder {
  const origin = { actor: 'dhcp', clientAddress: null, userAgent: null }
  const context = { origin, idempotency: null, timeoutMs: 0 }
  return new Responder({
    prober: new FakeProber(),
    access: { view: gateway.store, submitUnchecked: command => gateway.submit(command, context) },
    now: () => gateway.timeMs,
    drop: () => {},
    log: { warn: () => {} },
  })
}

/** @param offered makes it a REQUEST */
export async function served(
  responder: Responder,
  visitor: Visitor,
  offered?: string,
): Promise<Told> {
  const { mac, wish, options = {} } = visitor
  const message: Message = offered
    ? { type: 'request', server: SERVER, requested: offered }
    : { type: 'discover', ...(wish && { requested: wish }) }
  const raw = Object.entries(options).flatMap(([code, value]) =>
    SAYABLE.includes(Number(code)) ? option(Number(code), value) : [],
  )
  const bytes = packet({ ...message, giaddr: relayOf(visitor), raw })
  bytes.write(mac.replaceAll(':', ''), 28, 'hex')
  const arrival = {
    local: numberOf(SERVER),
    source: numberOf(relayOf(visitor)),
    isBroadcast: false,
  }
  const answer = await responder.handle(readRequest(bytes) as Request, arrival)
  if (answer === null) return null
  const { yiaddr: ip = '', siaddr: server = '', file, order, hex } = readReply(answer.bytes)
  return {
    ip,
    server,
    file,
    options: [...new Set(order)].slice(2).map(code => [code, hex[code] ?? '']),
  }
}

const parameters: { [code: number]: [string, (value: Buffer) => unknown] } = {
  12: ['hostname', String],
  55: ['request', value => value.join()],
  57: ['max_size', value => value.readUInt16BE()],
  60: ['vendor_class', String],
  61: ['client_id', value => value.toString('hex')],
  77: ['user_class', String],
  93: ['arch', value => value.readUInt16BE()],
}
const SAYABLE = Object.keys(parameters).map(Number)

export async function explained(harness: Harness, visitor: Visitor): Promise<Told> {
  const { mac: client, wish, options = {} } = visitor
  const relay = relayOf(visitor)
  const network = harness.gateway.store.reads.networkAt(1, {
    family: 4,
    value: BigInt(numberOf(relay)),
  })
  const query = new URLSearchParams({
    client,
    relay,
    ...(network && { network_id: `net-${network.id}` }),
    client_id: 'none',
    ...(wish && { requested_ip: wish }),
  })
  for (const [code, [name, read]] of Object.entries(parameters)) {
    const value = options[Number(code)]
    if (value?.length) query.set(name, String(read(Buffer.from(option(0, value).slice(2)))))
  }
  const { status, json, text } = await harness.call('GET', `/api/v1/dhcp/explain?${query}`)
  if (json.reason === 'dhcp-is-off' || json.ip === null) return null
  if (network === null && json.field === 'client') return null
  if (status !== 200) throw new Error(text)
  const answer: Api.DhcpExplanation = json
  return {
    ip: json.ip,
    server: answer.boot_server ?? '0.0.0.0',
    file: answer.boot_file ?? '',
    options: answer.options.map(({ code, hex }) => [code, hex]),
  }
}
