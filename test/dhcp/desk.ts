// A responder on a real store, without sockets. It has 10.1.0.11 in 10.1.0.0/24, whose range is .100 to .199.
import { Responder } from '../../src/dhcp/responder.js'
import { type Request, readRequest } from '../../src/dhcp/transport/message-codec.js'
import {
  type AllocationFacts,
  type ClusterIdentity,
  type Command,
  DEFAULT_DHCP_SCOPE,
  type DhcpScope,
} from '../../src/ledger/index.js'
import type { DhcpDecision, Reads } from '../../src/service/index.js'
import { createSubnet } from '../store/sample-commands.js'
import { createAllocation } from '../store/support.js'
import { StoreGateway } from '../support/store-gateway.js'
import { type Message, numberOf, packet, readReply, textOf } from './messages.js'
import { FakeProber } from './probing/fake-prober.js'

export const US = '10.1.0.11'
export const BROADCAST = '255.255.255.255:68'

/** A test, or anything else that closes the store when it ends. */
type Owner = { teardown(close: () => unknown): void }

export async function openDesk(t: Owner, scope: Partial<DhcpScope> = {}, version?: number) {
  const gateway = await StoreGateway.open(':memory:', version)
  const { store } = gateway
  t.teardown(() => store.close())
  const [drops, warnings]: [string[], object[]] = [[], []]
  const origin = { actor: 'dhcp', clientAddress: null, userAgent: null }
  const context = { origin, idempotency: null, timeoutMs: 0 }
  const [prober, decisions] = [new FakeProber(), [] as DhcpDecision[]]
  let lostLeases: ClusterIdentity['lostLeases']
  const reads = new Proxy(store.reads, {
    get: (whole, name: keyof Reads) => {
      if (name === 'cluster' && lostLeases) return () => ({ ...whole.cluster(), lostLeases })
      const value = whole[name]
      return typeof value === 'function' ? value.bind(whole) : value
    },
  })
  const responder = new Responder({
    prober,
    decided: decision => decisions.push(decision),
    access: { view: { reads }, submitUnchecked: command => gateway.submit(command, context) },
    now: () => gateway.timeMs,
    drop: reason => drops.push(reason),
    log: { warn: facts => warnings.push(facts) },
  })

  function apply(command: Command): void {
    const outcome = gateway.apply(command)
    if (!outcome.ok) throw new Error(`${command.type} was refused: ${outcome.refusal.code}`)
  }
  function addRange(networkId: number, first: string, last: string): number {
    apply({ type: 'range.create', networkId, vrf: '', outside: false, first, last, details: {} })
    return store.reads.plan
      .rangesOf(networkId)
      .find(range => range.first === BigInt(numberOf(first)))?.id as number
  }
  /** Network `n` is 10.n.0.0/24. @returns the id of its range */
  function addNetwork(n: number): number {
    apply(createSubnet(`10.${n}.0.0/24`, { gateway: `10.${n}.0.1` }))
    return addRange(n, `10.${n}.0.100`, `10.${n}.0.199`)
  }
  const rangeIds = [addNetwork(1)]
  function setScope(changes: Partial<DhcpScope>, networkId = 1): void {
    apply({
      type: 'dhcp.set',
      networkId,
      scope: { ...DEFAULT_DHCP_SCOPE, leaseSeconds: 3600, rangeIds, ...changes },
      takeOver: false,
    })
  }
  setScope(scope)

  /** A broadcast, unless it is relayed or has `ciaddr`. */
  async function ask(
    message: Message,
    isBroadcast = !message.ciaddr && !message.giaddr,
    mayHaveWaited = false,
  ) {
    const source = numberOf(message.giaddr ?? message.ciaddr ?? '0.0.0.0')
    const request = readRequest(packet(message)) as Request
    const answer = await responder.handle(request, {
      local: numberOf(US),
      name: 'e0',
      mask: 0xffffff00,
      source,
      isBroadcast,
      mayHaveWaited,
    })
    if (answer === null) return null
    return {
      type: answer.type,
      to: `${textOf(answer.address)}:${answer.port}`,
      ...readReply(answer.bytes),
    }
  }
  return {
    ...{ gateway, responder, drops, warnings, apply, addRange, addNetwork, setScope, ask },
    ...{ prober, decisions },
    reason: () => decisions.at(-1)?.reason,
    /** As a restore does. */
    loseLeases: () => {
      lostLeases = { sinceMs: gateway.timeMs, resumed: [] }
    },
    take: (requested: string, client = 1, raw: readonly number[] = []) =>
      ask({ type: 'request', server: US, requested, client, raw }),
    offer: async (client: number, more: Partial<Message> = {}) =>
      (await ask({ type: 'discover', client, ...more }))?.yiaddr,
    allocate: (ip: string, facts: AllocationFacts = {}, ttlMs: number | null = null) =>
      apply(createAllocation(1, { place: { ip }, hostname: null, facts, ttlMs })),
    /** The types of the commands that were submitted since the last call. */
    submitted: () => gateway.submitsAsked.splice(0).map(({ command }) => command.type),
  }
}
