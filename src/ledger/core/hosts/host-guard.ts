// Refuses the commands with which a team member could influence Ansible through its inventory: writing a custom field
// that is an Ansible setting, or taking over another team's host. It judges the rows that a command has written, so it
// covers every command type. Members cannot change zones, so a full name changes only together with its allocation.
import { HOST_GUARD_VERSION } from '../../declarations/command-versions.js'
import { rolePermissions } from '../access/identity.js'
import { placeOfContent } from '../access/places.js'
import { sees } from '../access/touch.js'
import type { Reservation } from '../claims/reservation.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Allocation } from '../entities.js'
import type { Change } from '../history/change.js'
import type { Refusal } from '../outcomes.js'
import { HISTORY_READS_MAX, READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { ansibleSettingsIn, checkSettingsDefined } from './ansible-settings.js'
import { HostChanges, type Trail, type Written } from './host-changes.js'
import { hostNameRuleIn, isLease } from './host-names.js'
import { TakeoverCheck } from './takeover-check.js'

type Row = Allocation | Reservation
type Violation = Written<Row> & { readonly refusal: Refusal }

/**
 * Runs a command or one step of an import. If the caller is a team member and the changes are not allowed, it rolls
 * them back and returns what `onRefused` makes of the refusal.
 */
export function guardHosts<Result>(
  context: CommandContext,
  run: () => Result,
  onRefused: (refused: Refused) => Result,
): Result {
  const userId = memberIdOf(context)
  if (userId === null) return run()
  const changes = new HostChanges(context.state.undo)
  let result!: Result
  context.hostChanges = changes
  context.tentatively(() => {
    result = run()
    const violation = checkSettings(context, changes) ?? checkNames(context, changes, userId)
    if (violation !== null) result = onRefused(refusalOf(context, violation))
    return violation === null
  })
  context.hostChanges = null
  return result
}

/** null for admins and managers, even with a narrowed token, and where anonymous callers may write. */
function memberIdOf({ rights, identities, version }: CommandContext): number | null {
  if (rights === null || version < HOST_GUARD_VERSION) return null
  const role = identities.user(rights.userId)?.role ?? 'user'
  return rolePermissions[role].has('update') ? null : rights.userId
}

function refusalOf(context: CommandContext, { row, step, refusal: found }: Violation): Refused {
  // The refusal would reveal the name or a field of an address that the member may not see.
  const isHidden = isAllocation(row) && !isVisible(context, row)
  const refusal: Refusal = isHidden ? { code: 'allocation-not-found', id: row.id } : found
  return refuse(step === null ? refusal : { code: 'step-refused', step, refusal })
}

function isVisible(context: CommandContext, address: Allocation): boolean {
  const network = context.space.nodeOfClaims(address.networkId)?.network ?? null
  return sees(context, placeOfContent(network, address.vrfId, address))
}

/** A reservation's fields count too, because the address that is allocated from it inherits them. */
function checkSettings(context: CommandContext, changes: HostChanges): Violation | null {
  for (const trail of changes.reservations.values()) {
    const violation = checkSettingsOf(context, trail, trail.before)
    if (violation !== null) return violation
  }
  const converted = new Map<number | null | undefined, Reservation | null>()
  for (const { before, writes } of changes.reservations.values())
    converted.set(writes.at(-1)?.row.allocationId, before)
  for (const [id, trail] of changes.allocations) {
    const origin = originOf(changes, id)
    const source = origin.before ?? converted.get(origin.id) ?? null
    const violation = checkSettingsOf(context, trail, source)
    if (violation !== null) return violation
  }
  return null
}

/** @param source the stored row whose values this row may keep or inherit */
function checkSettingsOf(
  { catalogue }: CommandContext,
  { writes }: Trail<Row>,
  source: Row | null,
): Violation | null {
  for (const written of [lastLiveOf(writes), writes.at(-1)]) {
    if (written === undefined) continue
    const isRestored = isLive(written.row) && source !== null && !isLive(source)
    for (const [name, value] of ansibleSettingsIn(written.row.details?.customFields)) {
      const hasValue = (row: Row | null): boolean => row?.details?.customFields[name] === value
      const isStored = hasValue(source)
      if (isStored && !isRestored) continue
      const refusal = checkSettingsDefined(catalogue, [[name, value]], isStored ? 'restore' : 'set')
      if (refusal === null) continue
      const setting = isStored ? undefined : writes.find(({ row }) => hasValue(row))
      return { ...(setting ?? written), refusal }
    }
  }
  return null
}

function checkNames(
  context: CommandContext,
  changes: HostChanges,
  userId: number,
): Violation | null {
  let takeover: TakeoverCheck | undefined
  for (const [id, { writes }] of changes.allocations) {
    const { before } = originOf(changes, id)
    const written = lastLiveOf(writes)
    if (before === null || written === undefined || written.row.hostname === null) continue
    takeover ??= takeoverCheckOf(context, changes, userId)
    const rowsBefore = takeover.rowCount
    const after = written.row
    const checking = takeover.check({ before, after, isRenamed: isRenamed(before, after) })
    let next = checking.next()
    while (!next.done) next = checking.next()
    const rows = takeover.rowCount
    // An import ends its batch early once it has read many names.
    spendReads(context, 'names', rows - rowsBefore)
    if (next.value !== null) return { ...written, refusal: next.value }
    if (rows > READS_MAX)
      return { ...written, refusal: { code: 'too-many-rows', rows, rowsMax: READS_MAX } }
  }
  return null
}

function takeoverCheckOf(
  context: CommandContext,
  changes: HostChanges,
  userId: number,
): TakeoverCheck {
  return new TakeoverCheck(hostNameRuleIn(context), userId, context.version, {
    changesOf: revision => historyOf(context, revision),
    replaced: new Map(Array.from(changes.allocations, ([id, { before }]) => [id, before])),
  })
}

/** Empty once the command has used up its budget. The member then counts as not having ended the address. */
function historyOf(context: CommandContext, revision: number): readonly Change[] {
  if (readsSpent(context, 'history') > HISTORY_READS_MAX) return []
  const changes = context.rows.changesOf(revision)
  spendReads(context, 'history', changes.length)
  return changes
}

/** A move creates a new allocation, so this follows a host back to the allocation with which it began the command. */
function originOf(
  changes: HostChanges,
  id: number,
): { readonly id: number; readonly before: Allocation | null } {
  for (let originId = id; ;) {
    const trail = changes.allocations.get(originId)
    const before = trail?.before ?? null
    const fromId = trail?.writes[0]?.row.details?.movedFrom?.id ?? originId
    if (before !== null || fromId >= originId) return { id: originId, before }
    originId = fromId
  }
}

/** False if the address is only restored, or only follows its network to another VRF. */
function isRenamed(before: Allocation, after: Allocation): boolean {
  const staysInPlace = isLive(before) && before.vrfId === after.vrfId
  const becomesStatic = isLease(before) && !isLease(after)
  const isSameHost = before.id === after.id && before.hostname === after.hostname
  return staysInPlace || becomesStatic || !isSameHost
}

/**
 * A row that the command goes on to end is judged as it was last in use. Otherwise, a member could prepare an address
 * for an admin's restore, or restore and release an address in order to count as the one who ended it.
 */
function lastLiveOf<Each extends Row>(writes: readonly Written<Each>[]): Written<Each> | undefined {
  return writes.findLast(({ row }) => isLive(row))
}

function isLive({ status }: Row): boolean {
  return status === 'allocated' || status === 'active'
}

function isAllocation(row: Row): row is Allocation {
  return 'hostname' in row
}
