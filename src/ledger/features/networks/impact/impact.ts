// What reshaping does beyond the networks: to DNS names, to people's access and to DHCP clients. Only a dry run works it out.
import type { Grant } from '../../../core/access/entities.js'
import type { CommandContext } from '../../../core/command-context.js'
import { type Carriage, seenGrants, seenZoneChanges } from '../carry/carry.js'
import type { CarryObstacle } from '../carry/zones-and-grants.js'
import type { Reshaping } from '../reshape-contents.js'
import { type AccessChange, accessChanges } from './access.js'
import { type AffectedClient, affectedClients } from './clients.js'
import { type Some, someOf } from './counted-sample.js'
import { type NameRecord, nameChanges } from './names.js'
import { type ContentCounts, handedOverIn, type Transfer, transfersOf } from './transfers.js'

export type Following<Item> = Some<Item> & {
  readonly follows: boolean
  readonly obstacle: CarryObstacle | null
}

export type Impact = {
  readonly names: { readonly appear: Some<NameRecord>; readonly vanish: Some<NameRecord> }
  readonly access: { readonly gain: Some<AccessChange>; readonly lose: Some<AccessChange> }
  readonly clients: Some<AffectedClient>
  /** What would follow, whether or not it was asked to. */
  readonly carry: {
    readonly zones: Following<{ readonly name: string; readonly isNew: boolean }>
    readonly grants: Following<NamedGrant>
  }
  readonly handedOver: ContentCounts
  readonly transfers: readonly Transfer[]
  /** If not, a bound on work was reached, and the counts may be too low. */
  readonly isComplete: boolean
}

type NamedGrant = Pick<Grant, 'id' | 'level'> &
  Readonly<Record<'user' | 'team' | 'cidr', string | null>>

export function impactOf(context: CommandContext, reshaping: Reshaping): Impact {
  const { carry } = reshaping
  const { identities } = context
  const { isComplete: hasAllNames, ...names } = nameChanges(context, reshaping)
  const { isComplete: hasAllPeople, ...access } = accessChanges(context, reshaping)
  const { isComplete: hasAllClients, ...clients } = affectedClients(context, reshaping)
  const zones = seenZoneChanges(context, carry).map(({ before, after }) => ({
    name: after.name,
    isNew: before === null,
  }))
  const grants = seenGrants(context, carry).map(({ id, userId, teamId, level, scope }) => ({
    id,
    user: identities.user(userId ?? 0)?.username ?? null,
    team: identities.team(teamId ?? 0)?.name ?? null,
    level,
    cidr: scope.cidr,
  }))
  return {
    names,
    access,
    clients,
    carry: { zones: following(carry.zones, zones), grants: following(carry.grants, grants) },
    handedOver: handedOverIn(reshaping),
    transfers: transfersOf(context, reshaping),
    isComplete: hasAllNames && hasAllPeople && hasAllClients,
  }
}

function following<Item>(
  { changes, follows, obstacle }: Carriage<unknown>,
  seen: readonly Item[],
): Following<Item> {
  return { ...someOf(seen, changes.length), follows, obstacle }
}
