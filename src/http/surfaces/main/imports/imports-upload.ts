// Reads an import's files and options from a raw or multipart request body.

import { createHash } from 'node:crypto'
import type { Static, TObject } from '@sinclair/typebox'
import {
  type Choices,
  type NamedFile,
  noChoices,
  type PlanOptions,
  readOldServer,
} from '../../../../import/index.js'
import { DEFAULT_VRF_NAME, type IdempotencyKey, zoneNameOf } from '../../../../ledger/index.js'
import { becauseIt, IMPORT_BYTES_MAX, IMPORT_FILES_MAX } from '../../../../lib/index.js'
import { visitInSlices } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { bodyTooLarge, readBytes } from '../../../request/body.js'
import { withoutNulls } from '../../../request/body-check.js'
import { type FormPart, readForm } from '../../../request/form.js'
import { idempotencyOf } from '../../../request/request-headers.js'
import { withUploadTimeout } from '../../../request/upload-timeout.js'
import { compileCheck } from '../../../request/validation.js'
import { ImportChoices, type ImportQuery } from './imports-schemas.js'

export type Upload = {
  readonly name: string | null
  /** One file, or several with different names. */
  readonly content: Buffer | readonly NamedFile[]
  /** The files that it includes, as JSON. Only the reading process parses them. */
  readonly included?: Buffer | undefined
  /** How to read the file: encoding, date order, column mappings and corrected cells. */
  readonly choices: Choices
  readonly options: PlanOptions
  /** The query parameters and the form's choices as they were sent, for a route that has further ones. */
  readonly requested: RequestOptions
}

type RequestOptions = Static<typeof ImportChoices>
const NAME_CHARACTERS_MAX = 200
/** Clients send one file as `file`, and several as `files`. */
const FILE_FIELDS: readonly string[] = ['file', 'files']
const FORM_FIELDS: readonly string[] = [...FILE_FIELDS, 'choices', 'included']
/** Allowance for everything in a form other than the file, and so the limit for its choices. */
const FORM_BYTES_MAX = 2 << 20
const HASHED_AT_ONCE_BYTES = 64 << 10

const checksBySchema = new Map<TObject, ReturnType<typeof compileCheck>>()

/** @param schema that of the form's choices; it must have all those of an import @throws ApiError 400, 413 */
export async function readUpload(
  call: Call,
  { name, ...requestOptions }: Static<typeof ImportQuery>,
  schema: TObject = ImportChoices,
): Promise<Upload> {
  const type = call.request.headers['content-type'] ?? ''
  const isForm = /^multipart\/form-data/i.test(type)
  const bytesMax = IMPORT_BYTES_MAX + (isForm ? FORM_BYTES_MAX : 0)
  // Reject up front: receiving gigabytes would take longer than the request timeout.
  if (Number(call.header('content-length')) > bytesMax) throw bodyTooLarge(bytesMax, [])
  // `withUploadTimeout` gives the upload more time than an ordinary request has.
  const body = await withUploadTimeout(call, () => readBytes(call, bytesMax))
  if (!isForm) return uploadOf(call, body, name ?? null, requestOptions)
  const form = await readForm(body, type)
  for (const { name: part } of form)
    if (!FORM_FIELDS.includes(part))
      throw invalidValueError(
        part,
        '',
        `a form has ${FORM_FIELDS.join(', ')}; the rest goes in choices`,
      )
  const files = filesIn(form)
  const formOptions = parseChoices(form.find(part => part.name === 'choices')?.content, schema)
  const options = { ...requestOptions, ...formOptions }
  const included = form.find(part => part.name === 'included')?.content
  const [first] = files as [NamedFile]
  if (files.length === 1)
    return { ...uploadOf(call, first.bytes, name ?? (first.name || null), options), included }
  if (included !== undefined)
    throw invalidValueError('included', '…', 'a file with includes must be imported alone')
  const named = withDistinctNames(files)
  return uploadOf(call, named, name ?? named.map(file => file.name).join(', '), options)
}

/** @returns at least one @throws ApiError 400 */
function filesIn(form: readonly FormPart[]): NamedFile[] {
  const parts = form.filter(({ name }) => FILE_FIELDS.includes(name))
  const text = parts.find(({ fileName }) => fileName === null)
  if (parts.length === 0 || text !== undefined)
    throw invalidValueError(text?.name ?? 'file', '', 'the form must have a file of that name')
  if (parts.length > IMPORT_FILES_MAX)
    throw invalidValueError('files', '…', `an import has at most ${IMPORT_FILES_MAX} files`)
  return parts.map(({ fileName, content }) => ({ name: fileName ?? '', bytes: content }))
}

/** Rows are told apart by their file's name, but files from different folders may have the same one. */
function withDistinctNames(files: readonly NamedFile[]): NamedFile[] {
  const taken = new Set<string>()
  return files.map(({ name: sent, bytes }) => {
    const base = sent.slice(0, NAME_CHARACTERS_MAX).replace(/[\p{Cc}\p{Cs}]/gu, ' ') || 'file'
    let name = base
    for (let number = 2; taken.has(name); number++) name = `${base} (${number})`
    taken.add(name)
    return { name, bytes }
  })
}

/**
 * Compares the file and the options, not the body: each form has a boundary of its own.
 * @param further what else a route's request consists of
 * @returns null if the request has no Idempotency-Key @throws ApiError 400
 */
export async function idempotencyOfUpload(
  call: Call,
  { name, content, included, choices, options, requested }: Upload,
  further: object = {},
): Promise<IdempotencyKey | null> {
  if (call.header('idempotency-key') === undefined) return null
  // A node of an earlier release, which knows no zones, must come to the same hash.
  const { zonesHere: _zones, fileName: _name, clusterUuid: _cluster, ...chosen } = choices
  const { zones, origin, oldServer, clearEmpty, source, ...others } = chosen
  const file = Buffer.isBuffer(content)
    ? await hashOf(call, content)
    : await hashesOf(call, content)
  const request = {
    name,
    file,
    ...others,
    nowMs: null,
    ...options,
    ...(zones && { zones }),
    ...(origin !== null && { origin }),
    ...(oldServer.length > 0 && { oldServer }),
    ...(clearEmpty && { clearEmpty }),
    ...(requested.restore && { restore: true }),
    ...(included && { included: await hashOf(call, included) }),
    ...(source !== null && { source }),
    ...further,
  }
  return idempotencyOf(call, call.access.idempotencyScope, request)
}

async function hashesOf(call: Call, files: readonly NamedFile[]): Promise<string[][]> {
  const hashes: string[][] = []
  for (const { name, bytes } of files) hashes.push([name, await hashOf(call, bytes)])
  return hashes
}

async function hashOf({ access }: Call, bytes: Buffer): Promise<string> {
  const hash = createHash('sha256')
  await visitInSlices(access, piecesOf(bytes), piece => hash.update(piece))
  return hash.digest('hex')
}

function* piecesOf(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += HASHED_AT_ONCE_BYTES)
    yield bytes.subarray(at, at + HASHED_AT_ONCE_BYTES)
}

function uploadOf(
  { app }: Call,
  content: Upload['content'],
  name: string | null,
  requestOptions: RequestOptions,
): Upload {
  const { vrf = DEFAULT_VRF_NAME, columns = {}, cells = [] } = requestOptions
  const existing = requestOptions.existing ?? (requestOptions.restore ? 'overwrite' : 'fill')
  return {
    name: name?.slice(0, NAME_CHARACTERS_MAX) ?? null,
    content,
    requested: requestOptions,
    choices: {
      ...noChoices,
      encoding: (requestOptions.encoding ?? null) as Choices['encoding'],
      dayOrder: (requestOptions.day_order ?? null) as Choices['dayOrder'],
      leases: requestOptions.leases ?? null,
      zones: requestOptions.zones === true,
      origin: parseOrigin(requestOptions.origin),
      fileName: name,
      oldServer: parseOldServer(requestOptions.old_server),
      clearEmpty: requestOptions.clear_empty === true,
      columns: columns as Choices['columns'],
      cells: cells.map(cell => ({ ...cell, sheet: cell.sheet ?? null })),
      nowMs: app.nowMs(),
    },
    options: {
      vrf,
      existing: existing as PlanOptions['existing'],
      outside: requestOptions.outside === true,
    },
  }
}

/** @throws ApiError 400 */
function parseOrigin(text: string | undefined): string | null {
  if (text === undefined) return null
  const name = zoneNameOf(text.trim())
  if (name !== null) return name
  throw invalidValueError(
    'origin',
    text,
    becauseIt('zone-name', { forward: 'example.com', reverse: '2.0.192.in-addr.arpa' }),
  )
}

/** @throws ApiError 400 */
function parseOldServer(list: string | undefined): string[] {
  const addresses = list?.split(',').map(text => {
    const address = readOldServer(text.trim())
    if (address !== null) return address
    throw invalidValueError(
      'old_server',
      text.slice(0, 100),
      "it must be the machine's own IPv4 address with its prefix length, such as 10.0.0.1/24",
    )
  })
  return [...new Set(addresses)]
}

/** @throws ApiError 400 */
function parseChoices(bytes: Buffer | undefined, schema: TObject): RequestOptions {
  if (bytes === undefined || bytes.length === 0) return {}
  if (bytes.length > FORM_BYTES_MAX)
    throw invalidValueError('choices', '…', `they must have at most ${FORM_BYTES_MAX} bytes`)
  const text = new TextDecoder().decode(bytes)
  let choices: unknown
  try {
    choices = withoutNulls(schema, JSON.parse(text))
  } catch {
    throw invalidValueError('choices', '…', 'they must be JSON')
  }
  const check = checksBySchema.get(schema) ?? compileCheck(schema, 'choices')
  checksBySchema.set(schema, check)
  check(choices)
  return choices as RequestOptions
}
