// /api/v1/imports: upload a file, review the plan, have the leader apply it, and undo it. Uploading changes no data,
// so the plan can be reviewed first.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Static, Type } from '@sinclair/typebox'
import { type RowResult, results } from '../../../../import/index.js'
import { IMPORTS_MAX } from '../../../../ledger/index.js'
import { IMPORT_BYTES_MAX } from '../../../../lib/index.js'
import {
  cancelMovedCloudReservations,
  freeKept,
  isOwnImport,
  planImport,
  Refused,
  rehearseUndo,
  requireTargetsStillEmpty,
  type StoredPlan,
  type Uploader,
} from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { listOf } from '../../../answer/schema-parts.js'
import { replayHeaders } from '../../../answer/send.js'
import type { Call } from '../../../call.js'
import { whenClientGone } from '../../../call-signal.js'
import { submit } from '../../../commands/submit.js'
import { answerList, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { LeftBehind, writeLoss } from '../dhcp/left-behind.js'
import { ErrorBody } from '../schemas.js'
import { wordWarning } from './import-warnings.js'
import { parseUpload, withParseSlot } from './imports-parse.js'
import { FreedAddresses, Import, ImportQuery, ImportRow, KeptAddress } from './imports-schemas.js'
import { idempotencyOfUpload, readUpload } from './imports-upload.js'
import { ImportView, type NumberedRow, wordRefusal } from './imports-view.js'

const tag = 'Imports'
const SLICE_ROWS = 500

const writeImport = jsonWriter(Import)
const writeRow = jsonWriter(ImportRow)
const writeKept = jsonWriter(KeptAddress)

const createImport = defineRoute({
  method: 'POST',
  paths: ['/api/v1/imports'],
  id: 'createImport',
  tag,
  summary: 'Upload a file and preview its import, row by row',
  description: `Send the raw file, up to ${IMPORT_BYTES_MAX / 1024 / 1024} MiB: a spreadsheet, an export from another IPAM, or a DHCP or DNS server's file. Or send multipart/form-data with \`file\` and \`choices\`: JSON with the query's options, plus \`columns\` (header: meaning) and corrected \`cells\` ([{sheet, row, column, text}]). Several files that form one listing go into a repeated field \`files\`. The field \`included\` has the files that a DHCP configuration or a zone file includes: JSON, [{path, content}], with the content in base64. No address or network changes until the import is applied. The last ${IMPORTS_MAX} applied imports and the last ${IMPORTS_MAX} previews are kept.`,
  permission: 'update',
  scoped: true,
  file: true,
  example: 'IP address,Hostname\n10.0.0.50,printer-1\n',
  query: ImportQuery,
  answers: {
    201: { description: 'What an import would do.', schema: Import },
    409: { description: 'Stored imports leave no room.', schema: ErrorBody },
    413: { description: 'The file is too large.', schema: ErrorBody },
    422: { description: 'The file cannot be imported.', schema: ErrorBody },
    507: { description: 'A member is short of disk space.', schema: ErrorBody },
  },
  handle: (call, { query }) => answerPlanned(call, () => planUpload(call, query)),
})

const listImports = defineRoute({
  method: 'GET',
  paths: ['/api/v1/imports'],
  id: 'listImports',
  tag,
  summary: 'List your imports, newest first',
  permission: 'read',
  scoped: true,
  reads: true,
  answers: { 200: { description: 'Your imports.', schema: listOf(Import) } },
  handle: call => {
    const visible = call.view.reads.imports
      .newest()
      .filter(stored => isOwnImport(call.access, stored))
    const rendered = visible.map(stored =>
      writeImport(new ImportView(call.access, stored).present()),
    )
    return { status: 200, body: `[${rendered.join(',')}]` }
  },
})

const readImport = defineRoute({
  method: 'GET',
  paths: ['/api/v1/imports/:id'],
  id: 'readImport',
  tag,
  summary: 'Read an import and its progress',
  permission: 'read',
  scoped: true,
  reads: true,
  // `tagged` is about ETags: false leaves If-None-Match and 304 out of this route's documentation.
  tagged: false,
  answers: { 200: { description: 'The import.', schema: Import } },
  handle: call => {
    return importAnswer(findImport(call), 200)
  },
})

const listImportRows = defineRoute({
  method: 'GET',
  paths: ['/api/v1/imports/:id/rows'],
  id: 'listImportRows',
  tag,
  summary: 'List the rows of an import and their results',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    result: Type.Optional(Type.String({ enum: [...results] })),
    stayed: Type.Optional(Type.Boolean({ description: 'Only the rows that an undo has left.' })),
    would_stay: Type.Optional(
      Type.Boolean({
        description: 'Only the rows that an undo would leave now, with the reasons.',
      }),
    ),
    warned: Type.Optional(Type.Boolean({ description: 'Only the rows that have a warning.' })),
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Rows in the order of the file.', schema: listOf(ImportRow) } },
  handle: async (call, { query }) => {
    const view = query.would_stay ? await asIfUndone(call) : findImport(call)
    const onlyStaying = query.stayed || query.would_stay
    const result = (query.result as RowResult | undefined) ?? null
    const rowsAfter = (id: number): Iterable<NumberedRow> => {
      if (onlyStaying) return view.stayingRows(id)
      return query.warned ? view.warnedRows(id, result) : view.rows(id, result)
    }
    return answerList(call, query, {
      page: ({ afterId, limit }) => takeFirst(rowsAfter(afterId), limit),
      idOf: ({ id }) => id,
      render: ({ row }) => writeRow(row),
      scan: () => inSlices(rowsAfter(0)),
    })
  },
})

const listImportLeftBehind = defineRoute({
  method: 'GET',
  paths: ['/api/v1/imports/:id/left-behind'],
  id: 'listImportLeftBehind',
  tag,
  summary: "List what an import does not carry over from a DHCP server's configuration",
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'Empty for other files.', schema: listOf(LeftBehind) } },
  handle: (call, { query }) => {
    const view = findImport(call)
    return answerList(call, query, {
      page: ({ afterId, limit }) => takeFirst(view.losses(afterId), limit),
      idOf: ({ id }) => id,
      render: ({ loss }) => writeLoss(loss),
      scan: () => inSlices(view.losses(0)),
    })
  },
})

const listKeptAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/imports/:id/kept-addresses'],
  id: 'listImportKeptAddresses',
  tag,
  summary: 'List the addresses that an import keeps from automatic choice',
  description:
    'As planned: the file mentions them, and allocates none of them. Whoever names one gets it.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    ...pageParameters(PAGE_LIMIT_MAX),
    grouped: Type.Optional(
      Type.Boolean({
        description: 'List only the first address of each mentioned range, with a `count`.',
      }),
    ),
  }),
  answers: { 200: { description: 'Each with its cell.', schema: listOf(KeptAddress) } },
  handle: (call, { query }) => {
    const view = findImport(call)
    return answerList(call, query, {
      page: ({ afterId, limit }) => takeFirst(view.keptAddresses(afterId, query.grouped), limit),
      idOf: ({ id }) => id,
      render: ({ kept }) => writeKept(kept),
      scan: () => inSlices(view.keptAddresses(0, query.grouped)),
    })
  },
})

const freeKeptAddresses = defineRoute({
  method: 'POST',
  paths: ['/api/v1/imports/:id/free'],
  id: 'freeImportKeptAddresses',
  tag,
  summary: 'Free the addresses that an import still keeps',
  description:
    "This also works for another user's import, and for one that is no longer stored; if those keep nothing, the answer is 404. It ignores `Idempotency-Key`: a retry frees what is left, and counts only that.",
  permission: 'release',
  scoped: true,
  answers: { 200: { description: 'How many were freed.', schema: FreedAddresses } },
  handle: async call => {
    await call.awaitRead()
    const counts = await freeKept(call.access, call.param('id'))
    // With nothing to free, another's import is as unknown here as on the other routes.
    if (counts.freed === 0) findImport(call)
    return { status: 200, body: JSON.stringify(counts) }
  },
})

const acceptedAnswers = { 202: { description: 'In progress, or already done.', schema: Import } }

const applyImport = defineRoute({
  method: 'POST',
  paths: ['/api/v1/imports/:id/apply'],
  id: 'applyImport',
  tag,
  summary: 'Apply a planned import',
  description:
    'Returns at once; read the import for progress. It continues even if this node fails. Rows refused along the way show the reason. An import that has stopped goes on from there.',
  permission: 'update',
  scoped: true,
  answers: acceptedAnswers,
  handle: call => applyOrUndo(call, 'import.apply'),
})

const undoImport = defineRoute({
  method: 'POST',
  paths: ['/api/v1/imports/:id/undo'],
  id: 'undoImport',
  tag,
  summary: 'Undo an import',
  description:
    'Deletes what it created and reverts what it changed. Anything modified since is kept, and its row says so.',
  permission: 'update',
  scoped: true,
  answers: acceptedAnswers,
  handle: call => applyOrUndo(call, 'import.undo'),
})

const deleteImport = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/imports/:id'],
  id: 'deleteImport',
  tag,
  summary: "Delete an import's record",
  description: 'The imported data is kept, but the import can no longer be undone.',
  permission: 'update',
  scoped: true,
  conditional: false,
  answers: { 204: { description: 'The record is deleted.' } },
  handle: async call => {
    const { headers } = await submit(call, { type: 'import.delete', uid: call.param('id') }, {})
    return { status: 204, body: null, headers }
  },
})

async function applyOrUndo(call: Call, type: 'import.apply' | 'import.undo'): Promise<Answer> {
  await call.awaitRead()
  const stored = call.view.reads.imports.import(call.param('id'))
  if (stored !== null && isOwnImport(call.access, stored)) {
    if (type === 'import.apply') requireTargetsStillEmpty(call.access, stored)
    else await cancelMovedCloudReservations(call.access, stored)
  }
  const { headers } = await submit(call, { type, uid: call.param('id') }, {})
  return importAnswer(findImport(call), 202, headers)
}

export async function answerPlanned(call: Call, plan: () => Promise<StoredPlan>): Promise<Answer> {
  const { uid, replayedFrom } = await withParseSlot(call.app, plan)
  const view = asUploaded(findImport(call, uid))
  const headers = replayHeaders(replayedFrom)
  return importAnswer(view, 201, [...headers, 'Location', `/api/v1/imports/${uid}`])
}

/** Parses the upload and stores its import plan, yielding to other requests meanwhile. */
async function planUpload(call: Call, query: Static<typeof ImportQuery>): Promise<StoredPlan> {
  const upload = await readUpload(call, query)
  const { name, options } = upload
  const key = await idempotencyOfUpload(call, upload)
  await call.awaitRead()
  const file = await parseUpload(call, upload)
  return planImport(uploaderOf(call), { name, file, options }, key)
}

export function uploaderOf({ access, app }: Call): Uploader {
  return {
    access,
    isClosing: () => app.draining,
    word: ({ refusal, planned }) => wordRefusal(access, refusal, planned),
    wordWarning,
  }
}

/** The import as it was before it was applied, so that a retry of the upload gets the first answer. */
export function asUploaded({ access, stored }: ImportView): ImportView {
  const progress = { taken: 0, refused: 0, made: 0, kept: 0, endedMs: null }
  return new ImportView(access, { ...stored, ...progress, state: 'planned' })
}

async function asIfUndone(call: Call): Promise<ImportView> {
  const { access, stored } = findImport(call)
  const rehearse = () => rehearseUndo(access, stored, whenClientGone(call))
  return new ImportView(access, stored, await withParseSlot(call.app, rehearse))
}

/** @throws Refused import-not-found */
export function findImport(call: Call, uid = call.param('id')): ImportView {
  const storedImport = call.view.reads.imports.import(uid)
  if (storedImport !== null && isOwnImport(call.access, storedImport))
    return new ImportView(call.access, storedImport)
  throw new Refused({ code: 'import-not-found', uid: uid.slice(0, 64) })
}

function takeFirst<Item>(items: Iterable<Item>, limit: number): Item[] {
  const first: Item[] = []
  for (const item of items) {
    first.push(item)
    if (first.length >= limit) break
  }
  return first
}

async function* inSlices<Row>(rows: Iterable<Row>): AsyncGenerator<readonly Row[]> {
  let slice: Row[] = []
  for (const row of rows) {
    slice.push(row)
    if (slice.length < SLICE_ROWS) continue
    yield slice
    slice = []
    await nextTurn()
  }
  yield slice
}

function importAnswer(view: ImportView, status: number, headers: string[] = []): Answer {
  return { status, body: writeImport(view.present()), headers }
}

export const importRoutes: readonly Route[] = [
  createImport,
  listImports,
  readImport,
  listImportRows,
  listImportLeftBehind,
  listKeptAddresses,
  freeKeptAddresses,
  applyImport,
  undoImport,
  deleteImport,
]
