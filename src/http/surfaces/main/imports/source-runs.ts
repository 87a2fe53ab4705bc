// POST /api/v1/sources/{name}/runs: compares a source's listing with the plan. The import routes apply the result.

import { type Static, Type } from '@sinclair/typebox'
import { FileRefused, ListingRefused, type ShownRow } from '../../../../import/index.js'
import { type Cidr, checkSourceName, formatCidr, parseCidr } from '../../../../ledger/index.js'
import { commaSeparated, isFailure } from '../../../../lib/index.js'
import {
  type ImportMetadata,
  notableRows,
  planOfEarlierTry,
  planSourceRun,
  Refused,
  type RunKeys,
  type RunRequest,
  type StoredPlan,
  sourceToRun,
  type UnstoredRun,
} from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import { replayHeaders } from '../../../answer/send.js'
import type { Call } from '../../../call.js'
import { idempotencyOf } from '../../../request/request-headers.js'
import { FILTERS_KEYWORD } from '../../../request/validation.js'
import { type Answer, defineRoute } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { asUploaded, findImport, uploaderOf } from './imports.js'
import { parseUpload, withParseSlot } from './imports-parse.js'
import { Import, ImportChoices, ImportQuery, ImportRow } from './imports-schemas.js'
import { idempotencyOfUpload, readUpload, type Upload } from './imports-upload.js'
import { plannedSummary, presentFindings } from './imports-view.js'

const ROWS_SHOWN_MAX = 1000
const EXCLUDED_MAX = 100
/** Ten years. */
const SECONDS_MAX = 10 * 366 * 86_400

const seconds = (description: string) =>
  Type.Optional(Type.Integer({ minimum: 0, maximum: SECONDS_MAX, description }))
const flag = (description: string) => Type.Optional(Type.Boolean({ description }))

const runOptions = {
  prune_after_seconds: seconds(
    'Remove the entries that have been missing for this long; 0 removes them at once. Default: never.',
  ),
  expected_interval_seconds: seconds(
    'Raise an alert if the source stops running this often; 0 ends that. Default: unchanged.',
  ),
  adopt: flag('Also take over the listed entries that exist and have no source or holder.'),
  force: flag("Go on although the listing lacks many or all of the source's entries."),
  preview: flag('Do not record a run that has no steps.'),
  exclude: Type.Optional(
    Type.String({
      ...singleLineOptions(1, 5000),
      description: `Up to ${EXCLUDED_MAX} CIDRs, separated by commas. The rows inside them are left out, and the source's entries there stay as they are.`,
    }),
  ),
}
const RunQuery = Type.Object({ ...ImportQuery.properties, ...runOptions })
const RunChoices = Type.Object(
  { ...ImportChoices.properties, ...runOptions },
  { ...noExtraFields, [FILTERS_KEYWORD]: true },
)

const { summary, notes, note_parts, unread_lines } = Import.properties
const SourceRun = Type.Object(
  {
    source: Type.String({ description: 'The name of the source.' }),
    differs: Type.Boolean({
      description:
        'Whether anything is to be added, changed or removed, is missing, or differs in an entry that the source does not own.',
    }),
    summary,
    notes,
    note_parts,
    unread_lines,
    rows: Type.Array(ImportRow, {
      description: `Up to ${ROWS_SHOWN_MAX} rows whose result is not \`same\`. If there are more, refusals and removals are preferred.`,
    }),
    import: Type.Object(Import.properties, {
      nullable: true,
      description: 'The preview to apply; null if the run has no steps or is a check.',
    }),
  },
  { title: 'SourceRun' },
)
const writeRun = jsonWriter(SourceRun)

export const runSource = defineRoute({
  method: 'POST',
  paths: ['/api/v1/sources/:name/runs'],
  id: 'runSource',
  tag: 'Imports',
  summary: "Upload a source's listing and preview what it adds, changes and removes",
  description:
    'The upload is that of an import, and a form may have the further options in `choices`. The source owns the networks, addresses and reservations that it creates, and changes no others. If the run has steps, apply its `import`, which creates the source if it is new. Otherwise nothing is stored but the time of the run.',
  permission: 'update',
  scoped: true,
  file: true,
  example: 'IP address,Hostname\n10.0.0.60,build-1\n',
  query: RunQuery,
  takes: ['Prefer'],
  answers: {
    200: { description: 'The run has no steps, or is a check.', schema: SourceRun },
    201: { description: 'The run has steps, which are stored as a preview.', schema: SourceRun },
    409: { description: 'The source is running, or there is no room.', schema: ErrorBody },
    413: { description: 'The listing is too large.', schema: ErrorBody },
    422: { description: 'The listing is unreadable, incomplete or wrong.', schema: ErrorBody },
    507: { description: 'A node is short of disk space.', schema: ErrorBody },
  },
  handle: async (call, { query }) => {
    try {
      const run = await withParseSlot(call.app, () => planRun(call, query))
      return await ('uid' in run ? answerStored(call, run) : answerUnstored(call, run))
    } catch (error) {
      if (error instanceof ListingRefused) throw new ApiError(422, error.reason, error.message)
      throw error
    }
  },
})

async function planRun(
  call: Call,
  query: Static<typeof RunQuery>,
): Promise<StoredPlan | UnstoredRun> {
  const { access } = call
  const sent = await readUpload(call, query, RunChoices)
  const request = requestOf(call, sent.requested)
  const upload = { ...sent, choices: { ...sent.choices, source: request.name } }
  const keys = await keysOf(call, upload, request)
  await call.awaitLinearizableRead()
  const earlier = keys.preview && planOfEarlierTry(access, keys.preview)
  if (earlier) return earlier
  const recorded = keys.record && access.storedOutcome(keys.record)
  if (recorded && !recorded.ok) throw new Refused(recorded.refusal)
  // This spares a caller who may not run the source the wait for a large file.
  const source = sourceToRun(access, request)
  const file = await parseUpload(call, upload).catch((error: unknown) => {
    throw source === null ? error : withAdviceIfEmpty(error, source.name)
  })
  const { name, options } = upload
  return planSourceRun(uploaderOf(call), { name, file, options }, request, keys)
}

/** An empty listing names no account, so nothing tells it from the output of a job with the wrong credentials. */
function withAdviceIfEmpty(error: unknown, name: string): unknown {
  if (!(error instanceof FileRefused) || error.reason !== 'file-empty') return error
  const advice = `An empty listing never changes a source, even with force. If all its entries are gone, delete those that 'ipam source show ${name}' lists, and forget the source.`
  return new FileRefused(error.reason, `${error.message} ${advice}`)
}

/** @throws ApiError 400, Refused */
function requestOf(call: Call, options: Static<typeof RunChoices>): RunRequest {
  const name = call.param('name')
  const refused = checkSourceName(name)
  if (refused !== null) throw new Refused(refused.refusal)
  const { existing = 'overwrite' } = options
  if (existing !== 'overwrite')
    throw invalidValueError(
      'existing',
      existing,
      'a source always overwrites its own entries, and never changes others',
    )
  const { prune_after_seconds: pruneAfter, expected_interval_seconds: interval } = options
  return {
    name,
    pruneAfterMs: pruneAfter === undefined ? null : pruneAfter * 1000,
    expectedIntervalMs: interval === undefined ? undefined : interval * 1000 || null,
    adopt: options.adopt === true,
    force: options.force === true,
    isPreview: options.preview === true,
    isCheck: commaSeparated(call.header('prefer')?.toLowerCase() ?? '').includes('check'),
    excluded: parseExcluded(options.exclude ?? ''),
  }
}

/** @throws ApiError 400 */
function parseExcluded(list: string): Cidr[] {
  const texts = commaSeparated(list)
  if (texts.length > EXCLUDED_MAX)
    throw invalidValueError('exclude', '…', `it must have at most ${EXCLUDED_MAX} CIDRs`)
  return texts.map(text => {
    const cidr = parseCidr(text)
    if (isFailure(cidr)) throw invalidValueError('exclude', text.slice(0, 100), cidr.reason)
    return cidr
  })
}

async function keysOf(call: Call, upload: Upload, request: RunRequest): Promise<RunKeys> {
  const { isCheck, excluded, ...usual } = request
  // Without exclusions, a node of the last release must come to the same hash.
  const run = { ...usual, ...(excluded.length > 0 && { excluded: excluded.map(formatCidr) }) }
  const preview = isCheck ? null : await idempotencyOfUpload(call, upload, { run })
  if (preview === null) return { preview, record: null }
  const scopeHash = idempotencyOf(call, `${call.access.idempotencyScope}\nrecord`, null)?.scopeHash
  return { preview, record: { ...preview, scopeHash: scopeHash as string } }
}

async function answerStored(call: Call, { uid, replayedFrom }: StoredPlan): Promise<Answer> {
  const view = asUploaded(findImport(call, uid))
  const rowsOfPart = (part: number) => call.view.reads.imports.part(uid, part)?.rows
  const run = await presentRun(call, view.about, rowsOfPart)
  const headers = [...replayHeaders(replayedFrom), 'Location', `/api/v1/imports/${uid}`]
  return { status: 201, body: writeRun({ ...run, import: view.present() }), headers }
}

async function answerUnstored(call: Call, unstored: UnstoredRun): Promise<Answer> {
  const { about, parts, replayedFrom } = unstored
  const run = await presentRun(call, about, part => parts.part(part).rows)
  const headers = replayHeaders(replayedFrom)
  return { status: 200, body: writeRun({ ...run, import: null }), headers }
}

async function presentRun(
  call: Call,
  about: ImportMetadata,
  rowsOfPart: (part: number) => string | undefined,
) {
  const rows = await notableRows(call.access, about, rowsOfPart, ROWS_SHOWN_MAX)
  return {
    source: call.param('name'),
    differs: about.differs ?? true,
    ...presentFindings(about, plannedSummary(about, true)),
    rows: rows.map(({ clauses, ...row }: ShownRow) => ({ ...row, reason_parts: [...clauses] })),
  }
}
