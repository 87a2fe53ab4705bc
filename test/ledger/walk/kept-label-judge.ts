// No command changes the site or tenant of a host, except for the listed reasons. The judge derives the labels from the
// networks' addresses before and after each command, and shares no code with the ledger's checks.
import {
  type Allocation,
  type Change,
  type Image,
  KEPT_LABELS_VERSION,
  type LedgerRows,
  type Network,
  networkRange,
} from '../../../src/ledger/index.js'
import { tagValue } from '../../../src/lib/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { ALL } from './plan-checks.js'
import { type Asked, askedBy, type Part } from './requests.js'

const KEYS = ['site', 'tenant'] as const

/** A host, and the networks around it from the inside out. */
type Placed = { readonly host: Allocation; readonly around: readonly Network[] }
type Case = Asked & {
  readonly key: string
  readonly before: Placed
  readonly after: Placed
  readonly changes: readonly Change[]
}

/** Each comment gives the reason. A host that moves to another address is a new allocation, and is not judged. */
const EXCEPTIONS: Readonly<Record<string, (one: Case) => boolean>> = {
  // The request sets or removes the label of this host.
  "an edit of the host's label": ({ key, before, after, parts }) =>
    labelIn(before.host, key) !== labelIn(after.host, key) && parts.some(part => names(part, key)),
  // The request sets or removes the label of a network around the host, or creates such a network with the label.
  "an edit of a parent's label": one =>
    hasRelabelledParent(one) && one.parts.some(part => names(part, one.key)),
  // The request names both the former and the new name.
  'renaming a site': ({ key, parts }) =>
    key === 'site' && parts.some(({ type }) => type === 'site.rename'),
  // The Region API specifies that `replace` replaces all tags, and its other operations name the keys that they change.
  'bulk tagging': ({ parts }) => parts.some(({ type }) => /^(tags|job)\./.test(type)),
  // A row states an object's tags as a whole, and the preview shows the difference. Its undo puts the former tags back.
  "an import's edit": one =>
    one.running !== null && (hasRelabelledParent(one) || changesLabel(one.changes, one.key)),
  // The undone request named the label, and the undo takes that back.
  'undoing a change of the label': ({ undone, key }) => changesLabel(undone, key),
  // The creation named the label, and the hosts of an older network inside get back what they had before it.
  'undoing a creation': ({ key, before, after, parts }) =>
    before.around.some(
      network =>
        labelIn(network, key) !== null &&
        !after.around.some(({ id }) => id === network.id) &&
        parts.some(({ type, id }) => type === 'creation.undo' && id === network.id),
    ),
  // The network returns as it was, around a network that stayed and has lost or never had a label of its own.
  'undoing a deletion': one =>
    one.parts.some(({ type }) => type === 'deletion.undo') && hasRelabelledParent(one),
}

/**
 * Call before the step.
 * @returns what to call after it, which throws if the rule was broken
 */
export function watchLabels(reads: Reads, rows: LedgerRows, step: Step): () => void {
  if (step.version < KEPT_LABELS_VERSION) return () => {}
  const asked = askedBy(rows, step.command)
  const hosts = hostsOf(reads, rows)
  return () => {
    const changes = rows.changesOf(step.revision)
    if (!changes.some(({ entity }) => entity === 'network' || entity === 'allocation')) return
    for (const [id, after] of hostsOf(reads, rows)) {
      const before = hosts.get(id)
      if (before === undefined) continue
      for (const key of KEYS) {
        const from = labelOf(before, key)
        const to = labelOf(after, key)
        const one = { ...asked, key, before, after, changes }
        if (from === to || Object.values(EXCEPTIONS).some(applies => applies(one))) continue
        throw new Error(`${step.command.type} changed a host's ${key}\n  ${id}: ${from} to ${to}`)
      }
    }
  }
}

function hostsOf(reads: Reads, rows: LedgerRows): Map<number, Placed> {
  const hosts = new Map<number, Placed>()
  for (const vrf of reads.vrfs()) {
    const networks = [...reads.networksInTreeOrder(vrf.id)]
    for (const network of networks) {
      const { first, last } = networkRange(network)
      const contains = (outer: Network): boolean =>
        outer.family === network.family && outer.first <= first && last <= networkRange(outer).last
      const around = networks.filter(contains).reverse()
      for (const host of rows.claimsIn(network.id, first, last, ALL))
        if (host.status === 'allocated') hosts.set(host.id, { host, around })
    }
  }
  return hosts
}

function labelIn(
  object: Pick<Network, 'tags'> | Image | null | undefined,
  key: string,
): string | null {
  return tagValue((object?.tags ?? []) as readonly string[], key)
}

function labelOf({ host, around }: Placed, key: string): string | null {
  return [host, ...around].map(one => labelIn(one, key)).find(value => value !== null) ?? null
}

function names(part: Part, key: string): boolean {
  return JSON.stringify(part, (_, value) => (typeof value === 'bigint' ? 0 : value)).includes(
    `"${key}=`,
  )
}

/** Whether a network that is around the host afterwards was created with the label, or has another than before. */
function hasRelabelledParent({ after, changes, key }: Case): boolean {
  const isAround = ({ entity, entityId }: Change): boolean =>
    entity === 'network' && after.around.some(({ id }) => id === entityId)
  return changesLabel(changes.filter(isAround), key)
}

function changesLabel(changes: readonly Change[], key: string): boolean {
  return changes.some(({ before, after }) => labelIn(before, key) !== labelIn(after, key))
}
