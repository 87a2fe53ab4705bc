// The fields of a dry run that say what reshaping does to names, people and DHCP clients.
import { type TProperties, type TSchema, Type } from '@sinclair/typebox'
import {
  carryObstacles,
  type Impact,
  type NetworkEffects,
  SHOWN_MAX,
} from '../../../../ledger/index.js'
import { listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { formatId } from '../../../request/ids.js'
import { levelOrNull, levelSchema } from '../access/access-scopes.js'

const [count, text] = [Type.Integer(), Type.String()]

function object(fields: TProperties, notes: object = {}): TSchema {
  return Type.Object(fields, { ...notes, ...noExtraFields })
}

function some(title: string, item: TProperties, more: TProperties = {}): TSchema {
  const description = `At most ${SHOWN_MAX}, and only what you may see.`
  const first = Type.Array(object(item, { title }), { description })
  return object({ count, first, ...more }, { title: `${title}s` })
}

const records = some('AffectedRecord', { name: text, type: text, data: text })
const people = some('AffectedUser', {
  user: text,
  token: { ...stringOrNull, description: 'Set if this is about a narrowed token of the user.' },
  teams: listOf(text),
  from: levelOrNull,
  to: { ...levelOrNull, description: 'If it equals `from`, only `own_only` differs.' },
  networks: listOf(text),
  allocations: count,
})
const following = {
  follows: Type.Boolean({
    description: 'Whether it follows, by default or because `carry` asked for it.',
  }),
  obstacle: Type.Unsafe({ ...stringOrNull, enum: [...carryObstacles, null] }),
}
const grant = { id: text, user: stringOrNull, team: stringOrNull, level: levelSchema, cidr: text }

function field(schema: TSchema, read: (impact: Impact) => unknown) {
  return [Type.Optional(schema), ({ impact }: NetworkEffects) => impact && read(impact)] as const
}

/** Absent when a network is created, or deleted with nothing in it. */
export const impactFields = {
  names: field(
    object({ appear: records, vanish: records }, { description: 'What addresses publish in DNS.' }),
    ({ names }) => names,
  ),
  access: field(
    object({ gain: people, lose: people }, { description: 'Only admins see who the others are.' }),
    ({ access }) => access,
  ),
  clients: field(
    some('AffectedClient', { ip: text, mac: text, hostname: stringOrNull }),
    ({ clients }) => clients,
  ),
  carry: field(
    object(
      {
        zones: some('FollowingZone', { name: text, is_new: Type.Boolean() }, following),
        grants: some('FollowingGrant', grant, following),
      },
      { description: 'What would follow the network, whether or not `carry` asked for it.' },
    ),
    ({ carry: { zones, grants } }) => ({
      zones: { ...zones, first: zones.first.map(({ name, isNew }) => ({ name, is_new: isNew })) },
      grants: {
        ...grants,
        first: grants.first.map(one => ({ ...one, id: formatId.other('grant', one.id) })),
      },
    }),
  ),
  handed_over: field(
    object(
      { allocations: count, reservations: count, ranges: count },
      { description: 'What passes from one of these networks to another; holds count too.' },
    ),
    ({ handedOver }) => handedOver,
  ),
  complete: field(
    Type.Boolean({ description: 'False if there was too much to read: counts may be too low.' }),
    ({ isComplete }) => isComplete,
  ),
}
