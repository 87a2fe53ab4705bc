// A command ends only what it names. An allocation, reservation, holder's share, hold or number ends only if the request
// named it, named its container with its contents, or forced it; or if its time has passed. The judge reads the recorded
// changes, so it also covers command types that it does not know. It shares no code with the ledger's checks.
import {
  type Change,
  ENDING_VERSION,
  type Image,
  type Ledger,
  type LedgerRows,
} from '../../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../../src/lib/index.js'
import { type Ending, endingsOf, macsOf } from './endings.js'
import type { Step } from './episode.js'
import { type Asked, askedBy, type Part } from './requests.js'
import { endsOf, isWithin } from './scope-judge.js'

/** An ending, with all that is known about its command. */
type Case = Ending & Asked & { readonly changes: readonly Change[]; readonly rows: LedgerRows }
type Justification = (ending: Case) => boolean

const ENDING_VERB = /\.(release|cancel|drop|convert|end|give-up|open|move)$/

/** The rule itself. */
const RULE: Readonly<Record<string, Justification>> = {
  named: ending => ending.parts.some(part => names(part, ending) && mayEndForAll(part, ending)),
  'named by its holder': ({ kind, before, holder, parts }) =>
    parts.some(
      ({ type, name }) =>
        type === 'holder.release' &&
        (kind === 'share' ? name === holder : String(before.holders) === name),
    ),
  'deleted with contents': ({ parts, changes }) =>
    parts.some(asksForContents) && changes.some(({ action }) => /\.deleted$/.test(action)),
  forced: ({ kind, id, before, parts }) =>
    parts.some(part => {
      if (part.force !== true || kind === 'allocation') return false
      return kind === 'promise' ? part.id === id : addressIn(part) === before.ip
    }),
  due: ({ dueMs, changes }) => dueMs !== null && dueMs <= (changes[0]?.timeMs ?? 0),
}

/** What may end although the request does not name it. Each comment gives the reason. */
const EXCEPTIONS: Readonly<Record<string, Justification>> = {
  // The specification of the pools API says that an address, RT or RD pool is deleted with what it has allocated. The
  // background `sweep` finishes the deletion of a large pool.
  'deleting a pool': ({ kind, before, changes, rows }) => {
    if (kind === 'number') {
      const deletion = changeOf(changes, 'number-pool.deleted', before.pool_id)
      const isGone = rows.numberPools.byKey(Number(before.pool_id)) === null
      return deletion === undefined ? isGone : /^r[td]$/.test(String(deletion.before?.kind))
    }
    if (changeOf(changes, 'pool.deleted', before.network_id)) return before.allocated_cidr !== null
    const isSwept = rows.networks.byKey(Number(before.network_id)) === null
    return (
      isSwept && !!before.allocated_cidr && !changeOf(changes, 'network.deleted', before.network_id)
    )
  },
  // A site consists of its networks and VLANs. A VLAN that another site's network uses stays.
  'a VLAN of a deleted site': ({ kind, parts }) =>
    kind === 'number' && parts.some(({ type }) => type === 'site.delete'),
  // That is what the reservation was made for. A move is no such allocation: it brings another host to the address.
  "allocating one's own reservation": ({ kind, before, after, changes }) => {
    const made = changeOf(changes, 'allocation.created', after?.allocation_id)
    if (kind !== 'reservation' || made === undefined || made.after?.moved_from) return false
    return isHeldByAuthor(before, made)
  },
  // The request names the CIDR, and what the network does not cover stays reserved for the same holder.
  "a network in one's own reservation": ({
    kind,
    before,
    after,
    changes,
    parts,
    running,
    undone,
  }) => {
    const made = changeOf(changes, 'network.created', after?.made_network_id)
    const isRequested = running === null && undone.length === 0 && parts.some(createsNetwork)
    if (kind !== 'reservation' || made === undefined || !isRequested) return false
    const reserved = endsOf(String(before.cidr))
    const rest = changes.filter(
      ({ action, after: part }) =>
        action === 'reservation.created' &&
        part?.cidr !== undefined &&
        part.holder === before.holder &&
        part.expires_at === before.expires_at,
    )
    const covered = [made, ...rest]
      .map(one => endsOf(String(one.after?.cidr)))
      .filter(one => isWithin(one, reserved))
      .reduce((sum, { first, last }) => sum + last - first + 1n, 0n)
    return isHeldByAuthor(before, made) && covered > reserved.last - reserved.first
  },
  // The client lists what it still uses, and so names the rest of its prefix.
  "a holder's clean-up": ({ before, holder, parts }) => {
    const holders = holder === undefined ? ((before.holders ?? []) as string[]) : [holder]
    const isStale =
      ({ type, prefix, keep }: Part) =>
      (name: string) =>
        type === 'holder.keep' &&
        name.startsWith(String(prefix)) &&
        !(keep as string[]).includes(name)
    return holders.length > 0 && parts.some(part => holders.every(isStale(part)))
  },
  // The source created the entry, and its listing is the request.
  "a source's pruning": ({ before, running }) =>
    running?.source != null && before.source_id === running.source.id,
  // The caller names the change, and nothing has happened to the object since. The steps of other undos name their objects.
  'undoing a creation': ({ id, before, running, rows }) => {
    if (running?.state !== 'undoing') return false
    if (Date.parse(String(before.allocated_at ?? before.created_at)) >= running.createdMs)
      return true
    // The clock may have been set back between the import's upload and its run, so the history is asked too.
    const revision = Number(before.revision)
    const isCreation = ({ entityId, before: earlier, after }: Change): boolean =>
      entityId === id && earlier === null && after?.ip === before.ip
    return (
      rows.actions.of(revision)?.uid === running.uid && rows.changesOf(revision).some(isCreation)
    )
  },
  // It only keeps automatic choice away from an address that a scan has seen or that a file mentions. Nobody holds it.
  "a reservation of nobody's": ({ before }) => before.kept === true || before.discovered === true,
  // Such a reservation describes the network itself, such as the addresses that a cloud keeps in each subnet.
  'a reservation that belongs to its network': ({ kind, before, changes }) =>
    kind === 'reservation' &&
    (before.cloud === true || before.source_id !== undefined) &&
    changeOf(changes, 'network.deleted', before.network_id) !== undefined,
  // The hold protects this very device, which goes on using the address.
  'a device that returns to its address': ({ kind, before, changes }) =>
    kind === 'hold' &&
    changes.some(
      ({ action, after }) =>
        action === 'allocation.created' && after?.ip === before.ip && macsOf(after).length > 0,
    ),
  // The client asks for another address, or a restore has made the lease doubtful. The device judge checks that no client
  // loses an address which it may still use.
  'a lease that DHCP replaces': ({ before, holder, parts }) =>
    (holder?.startsWith('dhcp/') ?? (before.dhcp === true || isImported(before))) &&
    parts.some(({ type }) => /^dhcp\.|^allocation\.renew$/.test(type) || holder !== undefined),
  // The lease file is newer than the earlier import's, and the same step gives the address to its present client. A scope
  // that was imported as a run becomes a range.
  'an imported lease or scope that an import replaces': ({ kind, before, running }) =>
    kind === 'allocation' && running !== null && isImported(before),
  // The file says that the address is on hold, so the import creates it as released.
  'an imported hold': ({ id, after, changes, running }) =>
    running !== null && !!after?.held_until && !!changeOf(changes, 'allocation.created', id),
}

/**
 * Call before the step.
 * @returns what to call after it, which throws if the rule was broken, and otherwise returns why things ended
 */
export function watchEndings(ledger: Ledger, step: Step): () => string[] {
  if (step.version < ENDING_VERSION) return () => []
  const { rows } = ledger
  const asked = askedBy(rows, step.command)
  return () => {
    const changes = rows.changesOf(step.revision)
    return endingsOf(ledger, changes, asked).map(ending => {
      const found = Object.entries({ ...RULE, ...EXCEPTIONS }).find(([, applies]) =>
        applies({ ...ending, ...asked, changes, rows }),
      )
      if (found !== undefined) return `${ending.kind} ended: ${found[0]}`
      const what = `${step.command.type} ended what it does not name: ${ending.kind}`
      throw new Error(`${what}\n  ${JSON.stringify(ending)}`)
    })
  }
}

function names(part: Part, { kind, id, before, holder }: Ending): boolean {
  const [subject] = part.type.split('.')
  if (kind === 'gateway' || kind === 'promise' || kind === 'expiry') return false
  if (kind === 'share' && part.holder !== holder) return false
  if (kind === 'number') return part.type === 'number.release' && part.pool === before.pool_name
  if (!ENDING_VERB.test(part.type) || (subject === 'reservation') !== (kind === 'reservation'))
    return false
  if (subject === 'block')
    return String(part.cidr).endsWith(`/${String(before.allocated_cidr).split('/')[1]}`)
  if (part.id === undefined) return addressIn(part) === before.ip
  return part.id === id || typeof part.id === 'object'
}

/** A request that names a shared address does not name its holders, unless they move along or it undoes their arrival. */
function mayEndForAll(part: Part, { kind, before, changes, undone }: Case): boolean {
  const holders = (before.holders ?? []) as string[]
  if (kind !== 'allocation' || holders.length < 2 || part.force === true) return true
  const isElsewhere = changes.some(
    ({ after }) =>
      after?.status === 'allocated' &&
      after.id !== before.id &&
      String(after.holders) === String(holders),
  )
  return isElsewhere || changeOf(undone, 'allocation.created', before.id) !== undefined
}

function isHeldByAuthor(reservation: Image, { origin }: Change): boolean {
  const { holder, holder_id: holderId } = reservation
  return holderId === null ? holder === origin.actor : holderId === origin.userId
}

function createsNetwork({ type }: Part): boolean {
  return /^(network|subnet|pool)\.create$/.test(type)
}

function asksForContents({ type, withContents, cascade }: Part): boolean {
  return type.endsWith('with-contents') || withContents === true || cascade === true
}

function addressIn({ ip, place }: Part): unknown {
  const { ip: inNetwork, address } = (place ?? {}) as Image
  return ip ?? inNetwork ?? address
}

function changeOf(
  changes: readonly Change[],
  action: Change['action'],
  id: unknown,
): Change | undefined {
  return changes.find(change => change.action === action && change.entityId === id)
}

function isImported({ tags }: Image): boolean {
  return ((tags ?? []) as string[]).includes(IMPORTED_TAG)
}
