// Reads the file of `ipam import`, and uploads it with the options.
import { type FileHandle, open } from 'node:fs/promises'
import { basename } from 'node:path'
import { type Answer, type Client, RefusedError } from '../../../client/index.js'
import { escapeControls, IMPORT_BYTES_MAX, type UploadedInclude } from '../../../lib/index.js'
import type { ProcessIo } from '../../context.js'
import { UsageError } from '../../errors.js'
import { collectIncludes } from '../../included-files.js'

/** A large file takes a while to upload and parse. */
export const UPLOAD_TIMEOUT_MS = 20 * 60_000

type Import = Answer<'GET', '/api/v1/imports/{id}'>
export type UploadOptions = {
  readonly vrf?: string
  readonly encoding?: string
  readonly existing?: string
  readonly clearEmpty?: boolean
  readonly column: readonly string[]
  readonly dayOrder?: string
  readonly leases?: boolean
  readonly outside?: boolean
  readonly zones?: boolean
  readonly origin?: string
  readonly oldServer?: string
  readonly root?: string
}
type Source = {
  readonly name: string
  readonly bytes: Uint8Array
  readonly included?: readonly UploadedInclude[]
}

/** @throws UsageError */
export async function readSource(
  file: string,
  { root }: UploadOptions,
  io: ProcessIo,
): Promise<Source> {
  const bytes = await readImportFile(file)
  const { included, warnings } = collectIncludes(bytes, { file, root })
  for (const warning of warnings) io.stderr(`warning: ${warning}\n`)
  return { name: basename(file), bytes, included }
}

/** A server of an earlier release refuses included files. It gets the main file alone, and lists the includes. */
export async function upload(
  client: Client,
  source: Source,
  options: UploadOptions,
  io: ProcessIo,
): Promise<Import> {
  try {
    return await postForm(client, source, options)
  } catch (error) {
    if (!(error instanceof RefusedError && Object(error.body).field === 'included')) throw error
    io.stderr('warning: no files are included, as the server is too old for that; upgrade it\n')
    return postForm(client, { ...source, included: [] }, options)
  }
}

/** The preview's note has room for a hundred short names, CSV has no notes, and an older server makes none. */
export function unlistedFilesText(
  { included = [] }: Source,
  shownNotes: Import['note_parts'] = [],
): string {
  const names = [...new Set(included.flatMap(({ name }) => name ?? []))]
  const isListed = shownNotes
    .flat()
    .some(({ code, fields }) => code === 'row-files-read' && fields.names === names.join(', '))
  return isListed ? '' : names.map(name => `included: ${escapeControls(name)}\n`).join('')
}

async function postForm(
  client: Client,
  { name, bytes, included = [] }: Source,
  options: UploadOptions,
): Promise<Import> {
  const form = new FormData()
  form.set('file', new Blob([bytes]), name)
  const { vrf, encoding, existing, leases, outside, zones, dayOrder: day_order } = options
  const columns = Object.fromEntries(options.column.map(parseColumnMapping))
  form.set(
    'choices',
    JSON.stringify({
      vrf,
      encoding,
      existing,
      leases,
      outside,
      zones,
      origin: options.origin,
      day_order,
      columns,
      old_server: options.oldServer,
      clear_empty: options.clearEmpty,
    }),
  )
  if (included.length > 0) form.set('included', JSON.stringify(included))
  // Response is only used to encode the form as multipart.
  const body = new Response(form)
  return client.call({
    method: 'POST',
    path: '/api/v1/imports',
    fileType: body.headers.get('content-type') ?? '',
    file: new Uint8Array(await body.arrayBuffer()),
    timeoutMs: UPLOAD_TIMEOUT_MS,
  })
}

/** @throws UsageError */
function parseColumnMapping(text: string): [header: string, meaning: string] {
  const separator = text.lastIndexOf('=')
  if (separator > 0) return [text.slice(0, separator), text.slice(separator + 1)]
  throw new UsageError(`--column ${text}: write it as HEADER=MEANING`)
}

/** @throws UsageError */
async function readImportFile(path: string): Promise<Uint8Array> {
  let file: FileHandle | null = null
  try {
    file = await open(path, 'r')
    const { size } = await file.stat()
    if (size > IMPORT_BYTES_MAX)
      throw new UsageError(
        `${path} is larger than ${IMPORT_BYTES_MAX / 1024 / 1024} MiB; import it in parts`,
      )
    return await file.readFile()
  } catch (error) {
    if (error instanceof UsageError) throw error
    throw new UsageError(`${path} cannot be read: ${(error as Error).message}`)
  } finally {
    await file?.close()
  }
}
