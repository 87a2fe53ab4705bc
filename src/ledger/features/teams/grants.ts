// Creates and deletes grants. A grant is never edited, so its id always stands for the same rights.
import { because, isFailure } from '../../../lib/index.js'
import { Grant, type Scope } from '../../core/access/entities.js'
import { cidrOfScope } from '../../core/access/places.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { GRANTS_MAX } from './commands.js'

type Terms = Omit<Command<'grant.create'>, 'type'>

export function createGrant(context: CommandContext, command: Command<'grant.create'>): Decision {
  const { type: _, ...terms } = command
  const { access } = context.identities
  const refused =
    checkHolder(context, terms) ?? checkScope(context, terms.scope) ?? checkLimits(terms)
  if (refused !== null) return refused
  // Revoking one of two equal grants would seem to do nothing.
  const existing = access.grantWith(terms)
  if (existing !== null) return refuse({ code: 'grant-exists', id: existing.id })
  if (access.grantCount >= GRANTS_MAX) return refuse({ code: 'too-many-grants', max: GRANTS_MAX })
  return answer({ type: 'grant', grant: addGrant(context, terms) })
}

export function addGrant(context: CommandContext, terms: Terms): Grant {
  const { timeMs: createdMs, revision } = context
  const grant = { id: context.rows.nextId('grant'), ...terms, createdMs, revision }
  context.identities.access.addGrant(grant)
  context.record('grant.created', 'grant', grant.id, null, imageOf(Grant, grant))
  return grant
}

export function deleteGrant(context: CommandContext, { id }: Command<'grant.delete'>): Decision {
  const grant = context.identities.grant(id)
  if (grant === null) return refuse({ code: 'grant-not-found', id })
  context.identities.access.deleteGrant(grant)
  context.record('grant.deleted', 'grant', id, imageOf(Grant, grant), null)
  return done()
}

export function checkScope(context: CommandContext, { kind, id, cidr }: Scope): Refused | null {
  if ((kind === 'cidr') !== (cidr !== null))
    return invalid('scope', kind, 'must be a VRF, a CIDR in a VRF, a number pool or a zone')
  if (kind === 'zone')
    return context.state.zones.byId(id) === null
      ? refuse({ code: 'zone-not-found', name: String(id) })
      : null
  if (kind === 'number-pool')
    return context.numbers.pool(id) === null
      ? refuse({ code: 'pool-not-found', kind: 'number', pool: String(id) })
      : null
  if (context.vrfs.get(id) === null) return refuse({ code: 'vrf-not-found', vrf: String(id) })
  if (cidr === null) return null
  const parsed = parseCidr(cidr)
  if (isFailure(parsed)) return invalid('cidr', cidr, parsed.reason)
  const canonical = formatCidr(parsed)
  return canonical === cidr ? null : invalid('cidr', cidr, `must be written as ${canonical}`)
}

function checkHolder({ identities }: CommandContext, { userId, teamId }: Terms): Refused | null {
  if (userId !== null && teamId === null)
    return identities.user(userId) === null ? refuse({ code: 'user-not-found', id: userId }) : null
  if (teamId !== null && userId === null)
    return identities.team(teamId) === null ? refuse({ code: 'team-not-found', id: teamId }) : null
  return invalid('user', userId ?? '', 'a grant is for either a user or a team')
}

/** A limit that could never apply is refused, so that nobody relies on it. */
function checkLimits(terms: Terms): Refused | null {
  const { scope, level, ownOnly, addressesMax, prefixLengthMin } = terms
  const limitsAddresses = addressesMax !== null || prefixLengthMin !== null
  if (level === 'view' && (ownOnly || limitsAddresses))
    return invalid('level', level, 'takes no limits, as they apply to changes only')
  if (scope.kind === 'zone' && (ownOnly || limitsAddresses))
    return invalid('scope', scope.kind, 'takes no limits')
  if (scope.kind === 'number-pool' && limitsAddresses)
    return invalid('scope', scope.kind, 'takes no limits on addresses')
  if (addressesMax !== null && !(Number.isSafeInteger(addressesMax) && addressesMax >= 1))
    return invalid('addresses_max', addressesMax, 'must be a whole number from 1 on')
  const bits = addressBits(cidrOfScope(scope)?.family ?? 6)
  const length = prefixLengthMin ?? 0
  return Number.isInteger(length) && length >= 0 && length <= bits
    ? null
    : invalid('prefix_length_min', length, because('whole-number-between', { min: 0, max: bits }))
}
