// The import of a source never changes or removes what that source does not own. The judge reads the recorded changes,
// and shares no code with the ledger's checks.
import type { Change, Command, Image } from '../../../../src/ledger/index.js'
import type { Reads } from '../../../../src/store/index.js'

/** An entry follows its address into a new network, or into the parent of a removed one, which is then written too. */
const BOOKKEEPING: ReadonlySet<string> = new Set([
  'revision',
  'updated_at',
  'network_id',
  'kept_mask',
])
const MARKS: ReadonlySet<string> = new Set(['revision', 'updated_at', 'source_id', 'missing_since'])
const ZONE_NETWORKS: ReadonlySet<string> = new Set(['revision', 'updated_at', 'networks'])

/** The CIDRs of a source's network before and after it grew. */
type Growth = { readonly vrfId: unknown; readonly from: string; readonly to: string }

export class SourceJudge {
  /** What the last step did. */
  events: string[] = []

  constructor(private readonly reads: Reads) {}

  /** Call before the step. @returns what to call after it, which throws if the rule was broken */
  watch(command: Command): (changes: readonly Change[]) => void {
    const stored = command.type === 'import.advance' ? this.reads.imports.import(command.uid) : null
    const sourceId = stored?.source?.id ?? null
    return changes => {
      this.events = []
      if (sourceId === null) return
      const growths: Growth[] = changes.flatMap(change => growthOf(change, sourceId) ?? [])
      for (const change of changes) {
        if (stored?.state === 'applying') this.#judge(change, sourceId, growths)
        else if (change.action === 'network.created')
          this.events.push('an undo brought back the network of a source')
      }
    }
  }

  #judge(change: Change, sourceId: number, growths: readonly Growth[]): void {
    const { action, entity, entityId, before, after } = change
    const fail = (what: string): never => {
      const images = `${JSON.stringify(before)}\n  ${JSON.stringify(after)}`
      throw new Error(`a source ${what}: ${action}\n  ${entity} ${entityId}\n  ${images}`)
    }
    // The grant judge checks the grants that end or shrink with a network.
    if (entity === 'grant' && (before ?? after)?.with_network) return
    if (before === null) {
      const isEntry = ['network', 'allocation', 'reservation'].includes(entity)
      if (isEntry && after?.source_id !== sourceId) fail('does not own what it created')
      return
    }
    if (before.source_id === sourceId) {
      if (/deleted|released|cancelled/.test(action)) this.events.push(`a source's run: ${action}`)
      return
    }
    // A zone follows a network that grows, whoever resizes it, or else the hosts in the new part would get no names.
    if (entity === 'zone' && after !== null && onlyFollows(growths, before, after)) return
    const isUnowned = this.reads.sources.byId(Number(before.source_id ?? 0)) === null
    const isAdopted =
      isUnowned && after?.source_id === sourceId && differsOnlyIn(MARKS, before, after)
    // Reservations of nobody's give way to any import, and a cloud's end with their network.
    const mayEnd =
      entity === 'reservation' && isUnowned && (before.kept ?? before.discovered ?? before.cloud)
    if (!isAdopted && !mayEnd && !(after && differsOnlyIn(BOOKKEEPING, before, after)))
      fail('changed what it does not own')
  }
}

function growthOf({ entity, before, after }: Change, sourceId: number): Growth | null {
  if (entity !== 'network' || before?.source_id !== sourceId || after === null) return null
  const from: string = String(before.cidr)
  const to: string = String(after.cidr)
  const prefixLengthOf = (cidr: string): number => Number(cidr.split('/')[1])
  return prefixLengthOf(to) < prefixLengthOf(from) ? { vrfId: before.vrf_id, from, to } : null
}

/** Whether a zone only gained the new CIDRs of networks that it named, and lost at most their old ones. */
function onlyFollows(growths: readonly Growth[], before: Image, after: Image): boolean {
  const had: ReadonlySet<string> = new Set(before.networks as string[])
  const has: ReadonlySet<string> = new Set(after.networks as string[])
  const followed: Growth[] = growths.filter(
    ({ vrfId, from, to }) => vrfId === before.vrf_id && had.has(from) && has.has(to),
  )
  return (
    followed.length > 0 &&
    differsOnlyIn(ZONE_NETWORKS, before, after) &&
    has.difference(had).isSubsetOf(new Set(followed.map(({ to }) => to))) &&
    had.difference(has).isSubsetOf(new Set(followed.map(({ from }) => from)))
  )
}

function differsOnlyIn(allowed: ReadonlySet<string>, before: Image, after: Image): boolean {
  // An address that gets its first detail, such as a kept mask, shows the others as empty instead of omitting them.
  const textOf = (value: unknown = null): string =>
    JSON.stringify(value).replace(/^(\[\]|\{\})$/, 'null')
  return Object.keys({ ...before, ...after }).every(
    field => allowed.has(field) || textOf(before[field]) === textOf(after[field]),
  )
}
