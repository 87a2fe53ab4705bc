// Takes back the cuts of `grant-cuts.ts` when their cause is undone. A grant returns with its id.
import { Grant, type Level, type Scope } from '../../core/access/entities.js'
import { cidrOfScope } from '../../core/access/places.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Change } from '../../core/history/change.js'
import type { Taken } from '../../core/taken.js'
import { GRANT_END_VERSION } from '../../declarations/command-versions.js'
import type { Image } from '../../declarations/image.js'
import { parseIsoTime } from '../../declarations/iso-time.js'
import { CHANGES_PER_REVISION, TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { cidrContains } from '../../space/address/range.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'
import { GRANTS_MAX } from './commands.js'
import { warnOfGrants } from './grant-cuts.js'

/** `partIds` are the grants that the cut created. It created none for a part that the holder had already. */
type WrittenCut = Omit<Extract<Taken, { readonly kind: 'grant' }>, 'kind'>

/** Whether the ledger changed a grant because of a network. Only the ledger takes such a change back. */
export function isGrantCut({
  entity,
  before,
  after,
}: Pick<Change, 'entity' | 'before' | 'after'>): boolean {
  return entity === 'grant' && (before ?? after)?.with_network === true
}

/** The change with the grant's own fields alone, which are those that its row and its other changes have. */
export function withoutCutMarks(change: Change): Change {
  if (!isGrantCut(change)) return change
  const plain = (image: Image | null): Image | null => {
    if (image === null) return null
    const { with_network: _, remaining_cidrs: __, part_of: ___, ...fields } = image
    return fields
  }
  return { ...change, before: plain(change.before), after: plain(change.after) }
}

/** The cuts of one log entry, in order. */
export function grantCutsOf(context: CommandContext, revision: number): WrittenCut[] {
  if (context.version < GRANT_END_VERSION || revision >= context.revision) return []
  const cuts: (WrittenCut & { readonly partIds: number[] })[] = []
  for (const { entityId, before, after } of context.rows.changesOf(revision).filter(isGrantCut)) {
    const parts = before?.remaining_cidrs as readonly string[] | undefined
    if (before && parts) cuts.push({ grant: grantFromImage(entityId, before), parts, partIds: [] })
    else if (after?.part_of === cuts.at(-1)?.grant.id) cuts.at(-1)?.partIds.push(entityId)
  }
  return cuts
}

/** Call it once the networks are back. A grant that cannot return safely stays away, with a warning. */
export function returnGrants(context: CommandContext, cuts: readonly WrittenCut[]): void {
  const { identities } = context
  const { access } = identities
  const barred: Grant[] = []
  for (const cut of cuts.toReversed()) {
    const { grant, partIds } = cut
    const holder = identities.user(grant.userId ?? 0) ?? identities.team(grant.teamId ?? 0)
    if (holder === null || access.grantWith(grant) !== null) continue
    if (!mayReturn(context, cut)) {
      barred.push(grant)
      continue
    }
    for (const part of partIds.flatMap(id => access.grant(id) ?? [])) {
      access.deleteGrant(part)
      context.record('grant.deleted', 'grant', part.id, markedImageOf(part), null)
    }
    const restored = { ...grant, revision: context.revision }
    access.addGrant(restored)
    context.record('grant.created', 'grant', grant.id, null, markedImageOf(restored))
  }
  warnOfGrants(context, 'grants-not-restored', barred)
}

/** An undo must not bring back what an admin has revoked since, nor give access to a later tenant's network. */
function mayReturn(context: CommandContext, { grant, parts, partIds }: WrittenCut): boolean {
  const { access } = context.identities
  const rowsMax = context.isAtomic ? TRANSACTION_ROWS_MAX : CHANGES_PER_REVISION
  const hasRoom =
    context.changesMade + partIds.length < rowsMax &&
    access.grantCount - partIds.length < GRANTS_MAX
  const whole = cidrOfScope(grant.scope)
  if (!hasRoom || whole === null) return false
  const scopes = parts.map(cidr => ({ ...grant.scope, cidr }))
  if (scopes.some(scope => access.grantWith({ ...grant, scope }) === null)) return false
  const kept = scopes.flatMap(scope => cidrOfScope(scope) ?? [])
  for (const { network } of nodesWithin(context.space, grant.scope.id, whole)) {
    const isRestored = network.revision === context.revision
    if (!isRestored && !kept.some(part => cidrContains(part, network))) return false
  }
  return true
}

function markedImageOf(grant: Grant): Image {
  return { ...imageOf(Grant, grant), with_network: true }
}

export function grantFromImage(id: number, image: Image): Grant {
  const numberOrNull = (field: string) => image[field] as number | null
  return {
    id,
    userId: numberOrNull('user_id'),
    teamId: numberOrNull('team_id'),
    scope: {
      kind: image.scope_kind as Scope['kind'],
      id: Number(image.scope_id),
      cidr: image.scope_cidr as string | null,
    },
    level: image.level as Level,
    ownOnly: image.own_only === true,
    addressesMax: numberOrNull('addresses_max'),
    prefixLengthMin: numberOrNull('prefix_length_min'),
    createdMs: parseIsoTime(String(image.created_at)),
    revision: Number(image.revision),
  }
}
