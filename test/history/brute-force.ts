// Checks linearizability by trying every order of a tiny history against a minimal model. It is the reference for
// testing the real search in linearizable.ts.
import type { History, Operation } from './operation.js'

/** `active` maps the ids of live allocations to their addresses; `ended` has the ids of released ones. */
type State = { readonly active: ReadonlyMap<string, string>; readonly ended: ReadonlySet<string> }

/** For one network of at most nine addresses, 10.0.0.1 to 10.0.0.N. */
export function isLinearizableByForce({ networks, operations }: History): boolean {
  const size = Number(networks[0]?.last.split('.')[3])
  return hasValidOrder(operations, { active: new Map(), ended: new Set() }, size, 0)
}

/**
 * Whether the remaining operations have a valid order.
 * @param size the number of addresses in the network
 * @param depth used to make up an id (`guess-…`) for an allocation whose outcome is unknown
 */
function hasValidOrder(
  remaining: readonly Operation[],
  state: State,
  size: number,
  depth: number,
): boolean {
  if (remaining.every(({ outcome }) => outcome === 'unknown')) return true
  return remaining.some((operation, at) => {
    const others = remaining.filter((_, other) => other !== at)
    // It cannot come next if another one was answered (`to`) before it was sent (`from`).
    if (others.some(({ to }) => to !== null && to < operation.from)) return false
    return statesAfter(operation, state, size, depth).some(next =>
      hasValidOrder(others, next, size, depth + 1),
    )
  })
}

/** The possible states after the operation, given its recorded answer; empty if that answer is impossible now. */
function statesAfter(operation: Operation, state: State, size: number, depth: number): State[] {
  const { active, ended } = state
  const unknown = operation.outcome === 'unknown'
  if (operation.op === 'allocate') {
    const ips = Array.from({ length: size }, (_, at) => `10.0.0.${at + 1}`)
    const taken = [...active.values()]
    const ip = ips.find(candidate => !taken.includes(candidate))
    if (operation.outcome === 'refused') return ip === undefined ? [state] : []
    if (ip === undefined) return unknown ? [state] : []
    const id = unknown ? `guess-${depth}` : (operation.answer?.id ?? '')
    if (!unknown && (operation.answer?.ip !== ip || active.has(id) || ended.has(id))) return []
    return [{ active: new Map(active).set(id, ip), ended }]
  }
  if (operation.op === 'list') {
    if (unknown) return [state]
    const listed = operation.answer ?? []
    const fits = listed.every(({ id, ip }) => {
      const holder = [...active].find(([, taken]) => taken === ip)?.[0]
      const matchesGuess = holder?.startsWith('guess-') && !active.has(id) && !ended.has(id)
      return holder === id || matchesGuess
    })
    return fits && listed.length === active.size ? [state] : []
  }
  const { id } = operation
  if (operation.op === 'read') {
    if (unknown) return [state]
    const seen = active.has(id) ? 'active' : ended.has(id) ? 'ended' : 'missing'
    const answered = operation.answer ? (operation.answer.active ? 'active' : 'ended') : 'missing'
    return seen === answered ? [state] : []
  }
  if (operation.outcome === 'refused') return active.has(id) ? [] : [state]
  if (!active.has(id)) return unknown ? [state] : []
  const stillActive = new Map(active)
  stillActive.delete(id)
  return [{ active: stillActive, ended: new Set(ended).add(id) }]
}
