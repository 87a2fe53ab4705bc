// A DNS server on a real store, without sockets or Raft. Its zones have every kind of name that changes an answer.
import { Registry } from '@prometheus-io/client'
import { DnsServer } from '../../../src/dns/index.js'
import type { TsigKey } from '../../../src/dns/messages/tsig.js'
import type { Command } from '../../../src/ledger/index.js'
import { systemClock } from '../../../src/raft/index.js'
import { defaultServiceOptions, Service } from '../../../src/service/index.js'
import { KEY_BODY } from '../../dns/update/update-client.js'
import { allocate, network } from '../../ledger/world.js'
import { record, zone } from '../../ledger/zone-commands.js'
import { StoreGateway } from '../../support/store-gateway.js'

export const ZONE = 'corp.example'
export const SECONDARY = '127.0.0.1'
export const TRANSFER_KEY: TsigKey = { name: 'transfer', secret: Buffer.alloc(32, 9) }

export type LogLine = { readonly err?: unknown; readonly cause?: string; readonly detail?: string }
export type Site = {
  readonly server: DnsServer
  readonly gateway: StoreGateway
  /** The server catches every exception, so only its log shows them. */
  readonly logged: LogLine[]
  close(): Promise<void>
}

const secondaries = [SECONDARY]
const SET_UP: readonly Command[] = [
  network('10.0.0.0/24'),
  network('2001:db8::/120'),
  zone(ZONE, {
    networks: ['10.0.0.0/8', '2001:db8::/64'],
    secondaries,
    tsigKey: TRANSFER_KEY.name,
    tsigSecret: TRANSFER_KEY.secret.toString('base64'),
  }),
  zone(`lab.${ZONE}`),
  zone('10.in-addr.arpa', { secondaries }),
  zone('8.b.d.0.1.0.0.2.ip6.arpa'),
  { type: 'zone-key.create', zone: ZONE, ...KEY_BODY, mayTransfer: true },
  allocate(1, { ip: '10.0.0.5' }, { hostname: 'web' }),
  allocate(2, { ip: '2001:db8::5' }, { hostname: 'web' }),
  record('alias', 'CNAME', 'web'),
  record('*.w', 'CNAME', 'alias'),
  record('mail', 'MX', '10 web'),
  record('long', 'TXT', 'x'.repeat(700)),
  record('ns.sub', 'A', '192.0.2.53'),
  record('sub', 'NS', `ns.sub.${ZONE}`),
]

export async function openSite(): Promise<Site> {
  const gateway = await StoreGateway.open()
  for (const command of SET_UP) {
    const outcome = gateway.apply(command)
    if (!outcome.ok) throw new Error(`${command.type}: ${JSON.stringify(outcome.refusal)}`)
  }
  const logged: LogLine[] = []
  const note = (line: object): void => void logged.push(line)
  const log = { debug: note, info: note, warn: note, error: note }
  const dependencies = {
    gateway,
    log,
    store: gateway.store,
    clock: systemClock,
    timeMs: () => gateway.timeMs,
    // A follower sends no NOTIFY.
    raft: { status: () => ({ role: 'follower' }), onStatus: () => () => {} },
    cluster: { nodeId: 1, removed: () => false },
    identity: { sealer: { open: (secret: string) => secret } },
  }
  const options = { listen: [], allow: [], staleForMs: 0, updatesPerMinute: Infinity, isOpen: true }
  const server = new DnsServer(options, { log, registry: new Registry() })
  server.serve(new Service(defaultServiceOptions, dependencies as never))
  const close = (): Promise<void> => {
    server.close()
    return gateway.store.close()
  }
  return { server, gateway, logged, close }
}
