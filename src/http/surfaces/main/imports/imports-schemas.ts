// Request and response schemas for imports.
import { Type } from '@sinclair/typebox'
import {
  dayOrders,
  encodings,
  importResults,
  meaningNames,
  mergeModes,
  results,
  rowTypes,
  sourceResults,
} from '../../../../import/index.js'
import { importStates } from '../../../../ledger/index.js'
import { noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import { FILTERS_KEYWORD } from '../../../request/validation.js'

const rowCount = Type.Integer({ minimum: 0 })
const sourceRowCount = Type.Optional(
  Type.Integer({ minimum: 0, description: "Only in a source's run." }),
)
const optionalText = Type.String({ nullable: true })
const result = Type.String({
  enum: [...results],
  description:
    "add: new entry; change: updates an existing entry; same: nothing differs; left-out: not relevant, or a difference that is not applied; refused: cannot be imported. Only in a source's run, missing: the source owns it but no longer lists it; remove: a missing entry is removed.",
})
const columnMeaning = Type.String({
  enum: [...meaningNames, 'field', 'none'],
  description: 'field: a custom field of that name; none: left out.',
})

/** `line(min, max)` allows a single line of text of that length. */
const importOptions = {
  vrf: Type.Optional(
    Type.String({
      ...singleLineOptions(1, 100),
      description: 'VRF for rows without one; default: `default`.',
    }),
  ),
  encoding: Type.Optional(
    Type.String({ enum: [...encodings], description: 'Overrides the detected encoding.' }),
  ),
  existing: Type.Optional(
    Type.String({
      enum: [...mergeModes],
      description:
        "How to treat existing entries that differ. fill (default): fill in empty fields only; overwrite: use the file's values, and see `clear_empty`; keep: change nothing.",
    }),
  ),
  restore: Type.Optional(
    Type.Boolean({
      description:
        'Restore from an export of this cluster: import every row, also if it was not edited or its entry has changed or ended since the export. `existing` then defaults to overwrite.',
    }),
  ),
  day_order: Type.Optional(
    Type.String({ enum: [...dayOrders], description: 'How to read dates like 5/4/2030.' }),
  ),
  outside: Type.Optional(
    Type.Boolean({
      description:
        'Import addresses that have no mask and lie in no network without one, instead of guessing a network or leaving them out.',
    }),
  ),
  zones: Type.Optional(
    Type.Boolean({
      description:
        'Create the zone of a DNS zone file, and import its records. A zone that exists gets them anyway.',
    }),
  ),
  origin: Type.Optional(
    Type.String({
      ...singleLineOptions(1, 254),
      description:
        "The name of a zone file's zone, or the CIDR of a reverse zone. Default: what the file or its name says.",
    }),
  ),
  leases: Type.Optional(
    Type.Boolean({
      description:
        'Import active DHCP leases, with their expiry times. Default: true, but the run of a source imports them only from the lease files of dhcpd, Kea and dnsmasq.',
    }),
  ),
  old_server: Type.Optional(
    Type.String({
      ...singleLineOptions(1, 20_000),
      description:
        'For dnsmasq: the addresses of the machine that it ran on, such as `10.0.0.1/24,eth1=10.0.1.1/24`.',
    }),
  ),
  clear_empty: Type.Optional(
    Type.Boolean({
      description:
        'With `overwrite`, in our own format: an empty cell clears its field, and tags and custom fields are replaced as a whole. A file with a column that 1.3.0 added, such as `nat_inside`, does so anyway.',
    }),
  ),
}

/** Query parameters for a file uploaded as the raw request body. */
export const ImportQuery = Type.Object({
  name: Type.Optional(
    Type.String({ ...singleLineOptions(1, 200), description: 'File name, for the history.' }),
  ),
  ...importOptions,
})

/** The multipart field named `choices`: the import options, plus column mappings and corrected cells. */
export const ImportChoices = Type.Object(
  {
    ...importOptions,
    columns: Type.Optional(
      Type.Record(Type.String(), columnMeaning, {
        description: 'The meaning of each column, by header.',
      }),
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
          noExtraFields,
        ),
        { maxItems: 10_000, description: 'Corrections to cells.' },
      ),
    ),
  },
  // FILTERS makes an empty string count as an absent field.
  { ...noExtraFields, [FILTERS_KEYWORD]: true },
)

const FieldChange = Type.Object({
  field: Type.String(),
  from: optionalText,
  to: Type.String({ description: 'Empty if the field is cleared.' }),
})

export const reasonParts = Type.Array(
  Type.Object({
    code: Type.String({
      nullable: true,
      description:
        "An error's code, `row-…`, or `warning.` and a warning's code; null for a rare clause.",
    }),
    fields: Type.Record(Type.String(), Type.Unknown()),
    text: Type.String(),
  }),
  { description: 'The clauses of the sentence, for a client that words them itself.' },
)

export const ImportRow = Type.Object({
  row: Type.Integer({
    description: "Row or line number, starting at 1; 0 for a source's entry that has no row.",
  }),
  sheet: optionalText,
  result,
  type: Type.String({
    enum: [...rowTypes],
  }),
  value: Type.String({ examples: ['10.0.0.5'] }),
  reason: optionalText,
  reason_parts: reasonParts,
  changes: Type.Array(FieldChange, {
    description: 'Changed fields; `from` is null if it was empty.',
  }),
  cells: Type.Array(Type.String(), {
    nullable: true,
    description: 'In column order; null if the row is not from a table.',
  }),
})

export const KeptAddress = Type.Object(
  {
    ip: Type.String({ examples: ['10.0.0.1'] }),
    vrf: Type.String(),
    row: Type.Integer({ description: 'The row or line that mentions it.' }),
    sheet: optionalText,
    column: optionalText,
    text: Type.String({ description: 'The cell, or a part of the row or line.' }),
    range: Type.Optional(
      Type.String({
        description: 'The mentioned range that it is part of.',
        examples: ['10.0.0.1-10.0.0.9'],
      }),
    ),
    count: Type.Optional(
      Type.Integer({
        description:
          'With `grouped`, how many reserved addresses the entry stands for; 1 if absent.',
      }),
    ),
  },
  { title: 'KeptAddress', ...noExtraFields },
)

export const FreedAddresses = Type.Object({
  freed: rowCount,
  refused: Type.Integer({ description: 'Those that you may not free.' }),
})

export const Import = Type.Object({
  id: Type.String({ examples: ['5f0c1a2b3c4d'] }),
  name: Type.String({ nullable: true, description: 'The file name given by the client.' }),
  source: Type.Optional(
    Type.String({ description: 'The name of its source; absent if it has none.' }),
  ),
  kind: Type.String({ description: 'The detected file format.', examples: ['xlsx', 'netsh'] }),
  encoding: Type.String({ nullable: true, description: 'null for a workbook.' }),
  notes: Type.Array(Type.String(), { description: 'Notes on the file as a whole.' }),
  note_parts: Type.Array(reasonParts, { description: 'For each of `notes`.' }),
  columns: Type.Array(
    Type.Object({
      title: Type.String(),
      use: Type.String({ nullable: true, description: 'null: not mapped to a field, so skipped.' }),
    }),
    { description: "The file's columns, up to 40." },
  ),
  state: Type.String({ enum: [...importStates.names] }),
  summary: Type.Object(
    {
      ...Object.fromEntries(importResults.map(name => [name, rowCount])),
      ...Object.fromEntries(sourceResults.map(name => [name, sourceRowCount])),
      unread: Type.Optional(
        Type.Integer({
          minimum: 1,
          description:
            'Lines with an address that went into no row, or that may hide some; absent if none.',
        }),
      ),
    },
    { description: 'Number of rows per result.' },
  ),
  unread_lines: Type.Array(
    Type.Object({
      row: Type.Integer({ nullable: true, description: 'Row or line number; null if unknown.' }),
      sheet: optionalText,
      text: Type.String({ description: 'An excerpt.' }),
    }),
    { description: 'The first 100 of the lines that `summary.unread` counts.' },
  ),
  steps: Type.Integer({ description: 'Number of planned changes.' }),
  done: Type.Integer({ description: 'Steps processed so far.' }),
  made: Type.Integer({
    description: 'Objects it created or changed, which an undo can revert.',
  }),
  kept: Type.Integer({ description: 'Objects the undo kept because they had changed since.' }),
  actor: Type.String({ description: 'Who planned, applied or undid it.' }),
  created_at: Type.String(),
  ended_at: Type.String({ nullable: true, description: 'When it was applied or undone.' }),
  rehearsed: Type.Boolean({
    description:
      'Whether the preview was tried on a copy of the data. If not, applying may refuse more rows.',
  }),
  left_behind: Type.Integer({
    description: "How much of a DHCP server's configuration is not carried over; see /left-behind.",
  }),
  kept_addresses: Type.Integer({
    description:
      'Addresses that the file only mentions, and that it keeps from automatic choice; see /kept-addresses. Each is a step, but has no row.',
  }),
  configures_dhcp: Type.Boolean({
    description:
      'Whether it has such a list, be it empty. Apply it even without steps, so that the take-over shows this list.',
  }),
})
