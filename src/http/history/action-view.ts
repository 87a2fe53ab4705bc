// Renders an action, which is one row of the history, for /api/v1/actions.
import { type TSchema, Type } from '@sinclair/typebox'
import { type TitleFields, titleCodes, titleKinds, titleText, titleVerbs } from '../../lib/index.js'
import type { Action } from '../../service/index.js'
import { noExtraFields } from '../answer/schema-parts.js'
import { timestampField, view } from '../answer/view.js'
import { AuditEntry } from './audit-logs-entry.js'
import type { Headline } from './titles/headline.js'
import { countOf } from './titles/main-change.js'

const text = (description: string) => Type.String({ description })
const integer = (description: string) => Type.Integer({ description })

const titleFields: { readonly [Name in keyof TitleFields]: TSchema } = {
  verb: Type.String({ enum: [...titleVerbs] }),
  kind: Type.String({ enum: [...titleKinds], description: 'The kind of object.' }),
  subject: text("The object's address, CIDR, number or name."),
  alias: text('A second name, such as the host name of an address.'),
  count: integer('The number of objects, rows, networks or reverse zones.'),
  count_is_minimum: Type.Boolean(),
  more_count: integer('How many other objects the action changed.'),
  from: Type.String(),
  to: Type.String(),
  networks: Type.Array(Type.String(), { description: 'The first of `count` networks.' }),
  pool: text('A number pool.'),
  site: Type.String(),
  node: integer('The node that used an invitation.'),
  replaces: integer('The node that an invited one replaces.'),
  is_non_voting: Type.Boolean(),
  seconds: integer('The length of a downtime.'),
  user: text('The user who has a grant.'),
  team: text('The team that has a grant.'),
  level: text('The level of a grant.'),
  vrf: Type.String(),
  cidr: Type.String(),
  zone: Type.String(),
}

const titleProperties = {
  code: Type.String({ enum: [...titleCodes], description: 'A later release may add codes.' }),
  fields: Type.Partial(Type.Object(titleFields), { title: 'ActionTitleFields', ...noExtraFields }),
}

const Title = Type.Object(
  {
    ...titleProperties,
    undone: Type.Optional(
      Type.Object(titleProperties, {
        description: 'With the code `undo`: the title of the action that was undone.',
        ...noExtraFields,
      }),
    ),
  },
  { title: 'ActionTitle', ...noExtraFields },
)

type Context = Headline & { readonly canUndo: boolean }

export const ActionView = view<Action, Context>('Action', {
  revision: [
    integer('The first revision that you may see. Any revision of an action addresses all of it.'),
    ({ first }) => first.revision,
  ],
  timestamp: timestampField(({ first }) => first.timeMs),
  user: [Type.String(), ({ first }) => first.origin.actor],
  title: [Title, (_, { title }) => title],
  summary: [
    Type.String({ description: 'The title in English.', examples: ['Released 600 addresses'] }),
    (_, { title }) => titleText(title),
  ],
  change_count: [Type.Integer(), ({ changes }) => countOf(changes)],
  change_count_is_minimum: [
    Type.Optional(Type.Boolean({ description: 'The action is too large to be counted.' })),
    ({ isCut }) => isCut || undefined,
  ],
  can_undo: [
    Type.Boolean({ description: 'Whether to offer an undo. Later changes may still prevent it.' }),
    (_, { canUndo }) => canUndo,
  ],
  import_id: [
    Type.Optional(text('The import that the action applied or undid, if you may open it.')),
    action => action.import?.uid ?? undefined,
  ],
  // The change after which the action is named. Its `can_undo` is that of the action.
  main_change: [
    AuditEntry.schema,
    (_, { main, canUndo }) => AuditEntry.toObject(main, () => canUndo),
  ],
})
