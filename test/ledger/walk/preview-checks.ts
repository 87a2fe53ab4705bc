// Checks that a dry run says what the command then does.
import { deepStrictEqual } from 'node:assert'
import {
  type Command,
  formatCidr,
  type Ledger,
  type Network,
  type NetworkCommand,
  type NetworkEffects,
  networkRange,
  type Outcome,
  type Request,
  rangeContains,
} from '../../../src/ledger/index.js'
import { ALL } from './plan-checks.js'

type Kind = keyof NetworkEffects['adopted']
type Contents = {
  readonly networks: readonly Network[]
  /** For each kind, from a thing's id to that of the network that it lies directly in; 0 for none. */
  readonly homes: Readonly<Record<Kind, ReadonlyMap<number, number>>>
  /** Of the reservations that an import keeps. */
  readonly keptIds: ReadonlySet<number>
}
type Preview = { readonly said: ReturnType<Ledger['plan']['preview']>; readonly before: Contents }

/** null if the request has no dry run, or may not reach its rule. */
export function previewOf(
  ledger: Ledger,
  { command, idempotency, principal, origin }: Request,
  timeMs: number,
): Preview | null {
  if (idempotency !== null || !hasPreview(command)) return null
  const nowMs = timeMs + (ledger.cluster()?.time?.addedMs ?? 0)
  return {
    said: ledger.plan.preview(command, principal, nowMs, origin),
    before: contentsOf(ledger),
  }
}

function hasPreview(command: Command): command is NetworkCommand {
  return /^network\.(create|resize|split|merge|move|delete)$/.test(command.type)
}

/** @throws what is wrong */
export function checkPreview(ledger: Ledger, { said, before }: Preview, outcome: Outcome): void {
  if (!outcome.ok) {
    if (/^not-(signed-in|permitted)$/.test(outcome.refusal.code)) return
    deepStrictEqual(said, { refusal: outcome.refusal }, 'the preview has another refusal')
    return
  }
  if ('refusal' in said) throw new Error(`only the preview is refused: ${said.refusal.code}`)
  const after = contentsOf(ledger)
  const old = (id: number) => before.networks.find(network => network.id === id)
  const created = after.networks.filter(({ id }) => old(id) === undefined)
  // A parent that loses its gateway changes too, but is none of the command's networks.
  const changed = after.networks.filter(({ id }) => said.changed.some(one => one.id === id))
  const moved = after.networks.filter(now => placeOf(now) !== placeOf(old(now.id) ?? now))
  const deleted = before.networks.filter(({ id }) => !after.networks.some(one => one.id === id))
  const own = new Set([...created, ...changed, ...moved, ...deleted].map(({ id }) => id))
  // The reservation of a gateway that is merged away is new, so it was not adopted.
  const isNewlyKept = (id: number) => after.keptIds.has(id) && !before.keptIds.has(id)
  const count = (kind: Kind) =>
    [...after.homes[kind]].filter(
      ([id, home]) =>
        own.has(home) &&
        !own.has(before.homes[kind].get(id) ?? 0) &&
        !(kind === 'networks' && own.has(id)) &&
        !(kind === 'reservations' && isNewlyKept(id)),
    ).length
  const done = {
    created,
    changed: [...new Set([...changed, ...moved])],
    deleted,
    adopted: {
      allocations: count('allocations'),
      reservations: count('reservations'),
      ranges: count('ranges'),
      networks: count('networks'),
    },
  }
  const [actual, expected] = [comparable(said), comparable(done)]
  if (actual !== expected)
    throw new Error(`the preview differs\n  is:        ${actual}\n  should be: ${expected}`)
  if (said.impact === undefined) return
  const { handedOver, transfers } = said.impact
  const cidrOf = (networks: readonly Network[], id: number | undefined) =>
    networks.filter(network => network.id === id).map(formatCidr)[0]
  for (const kind of ['allocations', 'reservations', 'ranges'] as const) {
    // A kept address gives way if it becomes the network's own. Nothing else may end.
    const hasGivenWay = (id: number) =>
      kind === 'reservations' && before.keptIds.has(id) && !after.keptIds.has(id)
    const moves = [...before.homes[kind]]
      .filter(([id, home]) => own.has(home) && !hasGivenWay(id))
      .map(([id, from]) => ({ from, to: after.homes[kind].get(id) }))
    const heirs = moves.filter(({ from, to }) => from !== to).map(({ to }) => own.has(to ?? 0))
    deepStrictEqual(heirs, Array(handedOver[kind]).fill(true), `other ${kind} are handed over`)
    for (const transfer of transfers) {
      const made = moves.filter(
        ({ from, to }) =>
          from === transfer.from.network.id &&
          cidrOf(after.networks, to) === formatCidr(transfer.to.network),
      )
      deepStrictEqual(made.length, transfer[kind], `other ${kind} are transferred`)
    }
  }
}

function placeOf(network: Network): string {
  return `${formatCidr(network)} in ${network.vrfId}`
}

function comparable({ created, changed, deleted, adopted }: NetworkEffects): string {
  const describe = (network: Network) => {
    const { subnet, allUsable, description, tags, holdHours } = network
    const facts = [subnet?.gateway, subnet?.vlanId, subnet?.vlanClaimId, allUsable, description]
    return [placeOf(network), ...facts, tags, holdHours].join(' ')
  }
  return JSON.stringify([
    ...[created, changed, deleted].map(list => list.map(describe).sort()),
    adopted,
  ])
}

function contentsOf(ledger: Ledger): Contents {
  const networks = ledger.vrfs().flatMap(({ id }) => [...ledger.networksInTreeOrder(id)])
  const inEach = (read: (id: number, first: bigint, last: bigint) => readonly { id: number }[]) =>
    new Map(
      networks.flatMap(network => {
        const { first, last } = networkRange(network)
        return read(network.id, first, last).map(({ id }) => [id, network.id] as const)
      }),
    )
  const parentOf = (inner: Network, index: number) =>
    networks
      .slice(0, index)
      .filter(({ vrfId, family }) => vrfId === inner.vrfId && family === inner.family)
      .findLast(outer => rangeContains(networkRange(outer), networkRange(inner)))
  const homes = {
    allocations: inEach((...place) => ledger.rows.claimsIn(...place, ALL)),
    reservations: inEach((...place) => ledger.rows.reservationsIn(...place, ALL)),
    ranges: inEach(id => ledger.plan.rangesOf(id)),
    networks: new Map(networks.map((one, index) => [one.id, parentOf(one, index)?.id ?? 0])),
  }
  const kept = inEach((...place) =>
    ledger.rows.reservationsIn(...place, ALL).filter(({ isKept }) => isKept),
  )
  return { networks, homes, keptIds: new Set(kept.keys()) }
}
