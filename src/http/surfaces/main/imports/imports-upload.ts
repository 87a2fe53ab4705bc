// Reads an import's file and options from a raw or multipart request body.

import { createHash } from 'node:crypto'
import type { Static } from '@sinclair/typebox'
import {
  type Choices,
  noChoices,
  type PlanOptions,
  readOldServer,
} from '../../../../import/index.js'
import { DEFAULT_VRF_NAME, type IdempotencyKey, zoneNameOf } from '../../../../ledger/index.js'
import { becauseIt, IMPORT_BYTES_MAX } from '../../../../lib/index.js'
import { visitInSlices } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { bodyTooLarge, readBytes } from '../../../request/body.js'
import { withoutNulls } from '../../../request/body-check.js'
import { readForm } from '../../../request/form.js'
import { idempotencyOf } from '../../../request/request-headers.js'
import { withUploadTimeout } from '../../../request/upload-timeout.js'
import { compileCheck } from '../../../request/validation.js'
import { ImportChoices, type ImportQuery } from './imports-schemas.js'

export type Upload = {
  readonly name: string | null
  readonly bytes: Buffer
  /** The files that it includes, as JSON. Only the reading process parses them. */
  readonly included?: Buffer | undefined
  /** How to read the file: encoding, date order, column mappings and corrected cells. */
  readonly choices: Choices
  readonly options: PlanOptions
}

type RequestOptions = Static<typeof ImportChoices>
const NAME_CHARACTERS_MAX = 200
const FORM_FIELDS: readonly string[] = ['file', 'choices', 'included']
/** Allowance for everything in a form other than the file, and so the limit for its choices. */
const FORM_BYTES_MAX = 2 << 20
const HASHED_AT_ONCE_BYTES = 64 << 10

const checkChoices = compileCheck(ImportChoices, 'choices')

/** @throws ApiError 400, 413 */
export async function readUpload(
  call: Call,
  { name, ...requestOptions }: Static<typeof ImportQuery>,
): Promise<Upload> {
  const type = call.request.headers['content-type'] ?? ''
  const isForm = /^multipart\/form-data/i.test(type)
  const bytesMax = IMPORT_BYTES_MAX + (isForm ? FORM_BYTES_MAX : 0)
  // Reject up front: receiving gigabytes would take longer than the request timeout.
  if (Number(call.header('content-length')) > bytesMax) throw bodyTooLarge(bytesMax, [])
  // `withUploadTimeout` gives the upload more time than an ordinary request has.
  const body = await withUploadTimeout(call, () => readBytes(call.request, bytesMax))
  if (!isForm) return uploadOf(call, body, name ?? null, requestOptions)
  const form = await readForm(body, type)
  for (const { name: part } of form)
    if (!FORM_FIELDS.includes(part))
      throw invalidValueError(
        part,
        '',
        `a form has ${FORM_FIELDS.join(', ')}; the rest goes in choices`,
      )
  const file = form.find(part => part.name === 'file')
  if (file === undefined || file.fileName === null)
    throw invalidValueError('file', '', 'the form must have a file of that name')
  const formOptions = parseChoices(form.find(part => part.name === 'choices')?.content)
  const options = { ...requestOptions, ...formOptions }
  const included = form.find(part => part.name === 'included')?.content
  return { ...uploadOf(call, file.content, name ?? (file.fileName || null), options), included }
}

/**
 * Compares the file and the options, not the body: each form has a boundary of its own.
 * @returns null if the request has no Idempotency-Key @throws ApiError 400
 */
export async function idempotencyOfUpload(
  call: Call,
  { name, bytes, included, choices, options }: Upload,
): Promise<IdempotencyKey | null> {
  if (call.header('idempotency-key') === undefined) return null
  // A node of an earlier release, which knows no zones, must come to the same hash.
  const { zonesHere: _zones, fileName: _name, hasLongSettings: _long, ...chosen } = choices
  const { zones, origin, oldServer, clearEmpty, ...others } = chosen
  const file = await hashOf(call, bytes)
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
    ...(included && { included: await hashOf(call, included) }),
  }
  return idempotencyOf(call, call.access.idempotencyScope, request)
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
  bytes: Buffer,
  name: string | null,
  requestOptions: RequestOptions,
): Upload {
  const { vrf = DEFAULT_VRF_NAME, existing = 'fill', columns = {}, cells = [] } = requestOptions
  return {
    name: name?.slice(0, NAME_CHARACTERS_MAX) ?? null,
    bytes,
    choices: {
      ...noChoices,
      encoding: (requestOptions.encoding ?? null) as Choices['encoding'],
      dayOrder: (requestOptions.day_order ?? null) as Choices['dayOrder'],
      leases: requestOptions.leases === true,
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
function parseChoices(bytes: Buffer | undefined): RequestOptions {
  if (bytes === undefined || bytes.length === 0) return {}
  if (bytes.length > FORM_BYTES_MAX)
    throw invalidValueError('choices', '…', `they must have at most ${FORM_BYTES_MAX} bytes`)
  const text = new TextDecoder().decode(bytes)
  let choices: unknown
  try {
    choices = withoutNulls(ImportChoices, JSON.parse(text))
  } catch {
    throw invalidValueError('choices', text.slice(0, 100), 'they must be JSON')
  }
  checkChoices(choices)
  return choices as RequestOptions
}
