// Applies the ledger's rule for members' names to the server's records. The push writes with its own credential, so the
// server cannot tell a member's name from a manager's, and would let a member take over any name that ipam does not know.
import { drawsTraffic, obstacleIn, wildcardsAbove } from '../ledger/index.js'
import { type Facts, hasValues, rowOf, type Step } from './compare.js'
import { parentOf, type ServerRecord, type ServerRecords } from './server-records.js'

/** The types that the update's prerequisites rule out. Not every server understands the newer ones. */
const CHECKED_TYPES = ['A', 'AAAA', 'CNAME', 'MX', 'SRV']
const CURE = 'choose another name, or have a manager of the zone set this host name again'

/** A record set that must not exist when the update is applied. */
export type Absence = { readonly name: string; readonly type: string }

export type Claim = Omit<Facts, 'answers'> & {
  readonly name: string
  /** The server's zone for the name. */
  readonly zone: string
  /** True if the name does not exist, and no wildcard answers for it. */
  readonly isUnused: boolean
  /** True once a failed prerequisite has shown that records exist which look like those of the apex's wildcard. */
  readonly trustsAnswers: boolean
}

export type Checked = { readonly steps: readonly Step[]; readonly absences: readonly Absence[] }

/**
 * Whether the step gives a name to a member or a DHCP client. A set that is already on the server is left to its owner,
 * so that neither an upgrade nor a change of rights withdraws a record.
 */
export function takesName({ type, update }: Step): boolean {
  if (!update?.to || update.to.isByManager || (type !== 'A' && type !== 'AAAA')) return false
  const { from, to } = update
  if (from === null) return true
  return from.isByManager === true && to.values.some(value => !from.values.includes(value))
}

/**
 * Turns the steps that would take somebody else's name into conflicts. It lists the records of at most three names.
 * @throws NameError, ServerUnreachableError
 */
export async function checkOwners(
  claim: Claim,
  steps: readonly Step[],
  records: Pick<ServerRecords, 'listAt'>,
): Promise<Checked> {
  const { name, wanted } = claim
  const list = async (at: string): Promise<ServerRecord[]> =>
    claim.isUnused ? [] : (await records.listAt(at)).filter(({ type }) => drawsTraffic(type))
  const ownZone = (wanted.A ?? wanted.AAAA)?.zone ?? ''
  const apex = ownZone.length > claim.zone.length ? ownZone : claim.zone
  const wildcards = wildcardsAbove(name, apex)
  const atName = await list(name)
  // A name that does not exist is covered by the same wildcard as its sibling `*`.
  const atSibling = name === claim.zone ? [] : await list(`*.${parentOf(name)}`)
  const atApex = wildcards.length === 0 ? atSibling : await list(`*.${apex}`)
  const mayBeWildcard = !claim.trustsAnswers && areSame(atName, atSibling)
  const present = mayBeWildcard ? [] : atName
  const foreign = present.filter(record => !isOwn(record, claim))
  // A manager's address that is being replaced gives the member no right to the name.
  const hasOwnAddress = present.some(record => isKept(record, claim))
  const hasCloserWildcard = claim.trustsAnswers || !areSame(atSibling, atApex)
  const obstacle = obstacleIn({
    isReserved: false,
    hasOtherOwner: foreign.length > 0,
    isComplete: true,
    hasOwnAddress,
    isUnderWildcard: () => wildcards.length > 0 && atSibling.length > 0 && hasCloserWildcard,
  })
  if (obstacle !== null) {
    const isWildcard =
      obstacle === 'wildcard' || (wildcards.length > 0 && areSame(atName, atSibling))
    const cause = isWildcard
      ? 'a wildcard on the server answers for this name'
      : `the server has ${foreign.map(describe).join(', ')} at this name`
    const reason = `${cause}, and no manager of the zone is known to have chosen it; ${CURE}`
    return {
      steps: steps.map(step => (takesName(step) ? blocked(step, reason) : step)),
      absences: [],
    }
  }
  // Queries cannot tell real records from equal ones that the apex's wildcard gives, but prerequisites can.
  const absent = CHECKED_TYPES.filter(type => !present.some(record => record.type === type))
  const inDoubt = hasOwnAddress
    ? []
    : CHECKED_TYPES.filter(type => atSibling.some(one => one.type === type))
  const absences = [
    ...absent.filter(type => !(type in claim.owned)).map(type => ({ name, type })),
    ...wildcards.flatMap(wildcard => inDoubt.map(type => ({ name: wildcard, type }))),
  ]
  return { steps, absences }
}

/** Whether the record has an address that ipam knows as the host's own. */
function isKept({ address }: ServerRecord, { wanted }: Claim): boolean {
  const own = [wanted.A, wanted.AAAA].flatMap(set =>
    set === undefined ? [] : [...set.values, ...(set.otherAddresses ?? [])],
  )
  return address !== null && own.includes(address)
}

function isOwn(record: ServerRecord, claim: Claim): boolean {
  const { owned } = claim
  // `compareName` has already dealt with an alias that is not ours.
  if (record.type === 'CNAME') return owned.CNAME !== undefined
  const written = [owned.A, owned.AAAA].flatMap(set =>
    set === undefined ? [] : [...set.values, ...(set.intended ?? [])],
  )
  return isKept(record, claim) || written.includes(record.address ?? '')
}

/** The addresses that ipam no longer publishes are still removed, because they may go to another host. */
function blocked({ type, row, owned, update }: Step, reason: string): Step {
  const conflict = { type, owned, row: row && rowOf('conflict', row, reason) }
  const from = update?.from ?? null
  const values = from?.values.filter(value => update?.to?.values.includes(value)) ?? []
  if (from === null || hasValues(from, values)) return conflict
  return { ...conflict, update: { from, to: values.length === 0 ? null : { ...from, values } } }
}

function areSame(left: readonly ServerRecord[], right: readonly ServerRecord[]): boolean {
  const textOf = (all: readonly ServerRecord[]): string =>
    String(all.map(({ type, data }) => `${type} ${data}`).sort())
  return textOf(left) === textOf(right)
}

function describe({ type, address }: ServerRecord): string {
  return address === null ? `a record of type ${type}` : `${type} ${address}`
}
