// Request and response schemas for imports.
import { Type } from '@sinclair/typebox'
import { dayOrders, encodings, meaningNames, mergeModes, results } from '../../../import/index.js'
import { importStates } from '../../../ledger/index.js'
import { line, strict } from '../../answer/schema-parts.js'
import { FILTERS } from '../../request/validation.js'

const counted = Type.Integer({ minimum: 0 })
const optionalText = Type.String({ nullable: true })
const result = Type.String({
  enum: [...results],
  description:
    'add: it is new; change: something of what is there becomes another; same: nothing is to be done; left-out: it is not for us; refused: it cannot be.',
})
const use = Type.String({
  enum: [...meaningNames, 'field', 'none'],
  description: 'field: a custom field of that name; none: left out.',
})

const choices = {
  vrf: Type.Optional(
    Type.String({ ...line(1, 100), description: 'For rows that name none; default: default.' }),
  ),
  encoding: Type.Optional(
    Type.String({ enum: [...encodings], description: 'Where it was not found out rightly.' }),
  ),
  existing: Type.Optional(
    Type.String({
      enum: [...mergeModes],
      description:
        'What is there already and differs. fill (default): only what is empty is taken from the file; overwrite: the file is right; keep: nothing is changed.',
    }),
  ),
  day_order: Type.Optional(
    Type.String({ enum: [...dayOrders], description: 'Of days such as 5/4/2030.' }),
  ),
  leases: Type.Optional(
    Type.Boolean({
      description: 'Current leases of a DHCP server are taken, too, until they end.',
    }),
  ),
}

/** Query parameters for a file uploaded as the raw request body. */
export const ImportQuery = Type.Object({
  name: Type.Optional(Type.String({ ...line(1, 200), description: 'Of the file, for history.' })),
  ...choices,
})

/** The `choices` part of a multipart upload. */
export const ImportChoices = Type.Object(
  {
    ...choices,
    columns: Type.Optional(
      Type.Record(Type.String(), use, { description: 'What columns mean, by their headers.' }),
    ),
    cells: Type.Optional(
      Type.Array(
        Type.Object(
          {
            sheet: Type.Optional(optionalText),
            row: Type.Integer({ minimum: 1 }),
            column: Type.String(),
            text: Type.String({ maxLength: 4096 }),
          },
          strict,
        ),
        { maxItems: 10_000, description: 'Cells that are put right.' },
      ),
    ),
  },
  { ...strict, [FILTERS]: true },
)

const FieldChange = Type.Object({ field: Type.String(), from: optionalText, to: Type.String() })

export const ImportRow = Type.Object({
  row: Type.Integer({ description: 'As a spreadsheet or an editor counts, from 1 on.' }),
  sheet: optionalText,
  result,
  type: Type.String({ enum: ['vrf', 'network', 'address', 'range', 'reservation', 'number'] }),
  value: Type.String({ examples: ['10.0.0.5'] }),
  reason: optionalText,
  changes: Type.Array(FieldChange, {
    description: 'What becomes another; from null: it was empty.',
  }),
  cells: Type.Array(Type.String(), {
    nullable: true,
    description: 'In the order of the columns; null: it is no row of a table.',
  }),
})

export const Import = Type.Object({
  id: Type.String({ examples: ['5f0c1a2b3c4d'] }),
  name: Type.String({ nullable: true, description: 'Of the file, as the client said it.' }),
  kind: Type.String({ description: 'What the file was taken for.', examples: ['xlsx', 'netsh'] }),
  encoding: Type.String({ nullable: true, description: 'null: of a workbook.' }),
  notes: Type.Array(Type.String(), { description: 'What is to be known of the whole file.' }),
  columns: Type.Array(
    Type.Object({
      title: Type.String(),
      use: Type.String({ nullable: true, description: 'null: nothing of ours; it is left out.' }),
    }),
    { description: 'Of its tables, up to 40.' },
  ),
  state: Type.String({ enum: [...importStates.names] }),
  summary: Type.Object(Object.fromEntries(results.map(name => [name, counted])), {
    description: 'How many rows have which result.',
  }),
  steps: Type.Integer({ description: 'Changes that applying it makes.' }),
  done: Type.Integer({ description: 'Of these, how many were taken.' }),
  made: Type.Integer({
    description: 'Things that it has made or changed, and that it may take back.',
  }),
  kept: Type.Integer({ description: 'Of these, what stayed as somebody had touched it since.' }),
  actor: Type.String({ description: 'Who planned it, applied it or took it back.' }),
  created_at: Type.String(),
  ended_at: Type.String({ nullable: true, description: 'When it was applied or taken back.' }),
})
