// Judges from all rows before and after a step whether grants ended with their networks, and lost nothing else. Shares
// no code with the ledger.

import type { LedgerRows } from '../../../src/ledger/index.js'
import { GRANT_END_VERSION, type Grant, networkRange } from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { type Ends, endsOf, grantsOf, isWithin } from './scope-judge.js'

type Place = Ends & { readonly vrfId: number; readonly id: number; readonly revision: number }

/** Call before the step. @returns what to call after it, which throws if a grant is too wide or too narrow */
export function watchGrants(reads: Reads, rows: LedgerRows, step: Step): () => void {
  const { command, revision, principal, origin } = step
  const grantsBefore = rows.grants.all().filter(({ scope }) => scope.cidr !== null)
  if (grantsBefore.length === 0 || step.version < GRANT_END_VERSION) return () => {}
  const before = placesOf(reads)
  const running = command.type === 'import.advance' ? rows.imports.imports.byKey(command.uid) : null
  const isUndo = running?.state === 'undoing' || ('undoes' in command && command.undoes)
  const userIds = running ? [running.actorId, running.userId] : [principal?.userId ?? origin.userId]
  const ownIds = userIds
    .flatMap(id => rows.users.byKey(id ?? 0) ?? [])
    .filter(({ role }) => role === 'member' || role === 'user')
    .flatMap(user => grantsOf(rows, user).map(({ id }) => id))
  return () => {
    const changes = rows.changesOf(revision)
    if (!changes.some(({ entity }) => entity === 'network')) return
    const after = placesOf(reads)
    const grantsAfter = rows.grants.all()
    for (const grant of grantsBefore) {
      const isOwn = ownIds.includes(grant.id)
      const isCut = changes.some(
        one => one.entity === 'grant' && one.entityId === grant.id && one.before?.remaining_cidrs,
      )
      if (isCut && isOwn && running === null) fail('ended by its own holder', grant)
      const heirs = grantsAfter.filter(one => hasSameTerms(one, grant))
      const untouched = after.filter(one => one.revision < revision && covers(grant, one))
      if (isCut && !untouched.every(place => heirs.some(heir => covers(heir, place))))
        fail('lost a network that stays', grant)
      if (isOwn || isUndo) continue
      const remains = heirs.filter(
        one => one.id === grant.id || (isCut && one.revision === revision),
      )
      const kept = after.filter(place => covers(grant, place))
      for (const address of edgesOf([...before, ...after])) {
        const isFreed =
          before.some(place => covers(grant, place) && contains(place, address)) &&
          !kept.some(place => contains(place, address))
        if (isFreed && remains.some(one => covers(one, address) && isPartOf(one, grant)))
          fail('outlives its network', grant)
      }
    }
  }
}

function fail(what: string, { scope }: Grant): never {
  throw new Error(`a grant ${what}\n  ${scope.cidr}`)
}

function placesOf(reads: Reads): Place[] {
  return reads
    .vrfs()
    .flatMap(({ id }) => [...reads.networksInTreeOrder(id)])
    .map(network => ({ ...network, ...networkRange(network) }))
}

/** One address of each stretch that no network's edge crosses. */
function edgesOf(places: readonly Place[]): Place[] {
  return places.flatMap(place =>
    [place.first, place.last + 1n].map(value => ({ ...place, first: value, last: value })),
  )
}

function contains(outer: Place, inner: Place): boolean {
  return outer.vrfId === inner.vrfId && isWithin(inner, outer)
}

function covers({ scope }: Grant, place: Place): boolean {
  return scope.cidr !== null && scope.id === place.vrfId && isWithin(place, endsOf(scope.cidr))
}

function isPartOf({ scope }: Grant, whole: Grant): boolean {
  return isWithin(endsOf(scope.cidr ?? ''), endsOf(whole.scope.cidr ?? ''))
}

function hasSameTerms(one: Grant, other: Grant): boolean {
  const terms = ['userId', 'teamId', 'level', 'ownOnly', 'addressesMax', 'prefixLengthMin'] as const
  return terms.every(term => one[term] === other[term])
}
