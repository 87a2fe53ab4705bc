// Reads the files of `ipam import`, and uploads them with the options.
import { type FileHandle, open } from 'node:fs/promises'
import { basename } from 'node:path'
import type { Answer, Client } from '../../../client/index.js'
import {
  escapeControls,
  IMPORT_BYTES_MAX,
  IMPORT_FILES_MAX,
  type UploadedInclude,
} from '../../../lib/index.js'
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
  readonly restore?: boolean
  readonly column: readonly string[]
  readonly dayOrder?: string
  readonly leases?: boolean
  readonly outside?: boolean
  readonly zones?: boolean
  readonly origin?: string
  readonly oldServer?: string
  readonly root?: string
}
type NamedFile = { readonly name: string; readonly bytes: Uint8Array<ArrayBuffer> }
export type Source = NamedFile & {
  readonly included?: readonly UploadedInclude[]
  /** The other files of the same listing. */
  readonly further?: readonly NamedFile[]
}
/** The part of a client's call that carries the upload. */
type Form = { readonly fileType: string; readonly file: Uint8Array; readonly timeoutMs: number }

/** @param paths at least one @throws UsageError */
export async function readSource(
  paths: readonly string[],
  { root }: UploadOptions,
  io: ProcessIo,
): Promise<Source> {
  if (paths.length > IMPORT_FILES_MAX)
    throw new UsageError(`an import has at most ${IMPORT_FILES_MAX} files`)
  const haveSameName = new Set(paths.map(path => basename(path))).size < paths.length
  const files: Source[] = []
  let bytesLeft: number = IMPORT_BYTES_MAX
  for (const file of paths) {
    const bytes = await readImportFile(file)
    bytesLeft -= bytes.length
    if (bytesLeft < 0 && paths.length > 1)
      throw new UsageError(
        `the files are larger than ${IMPORT_BYTES_MAX / 1024 / 1024} MiB together; import them in parts`,
      )
    const { included, warnings } = collectIncludes(bytes, { file, root })
    if (included.length > 0 && paths.length > 1)
      throw new UsageError(`${file} includes other files, so it must be imported alone`)
    for (const warning of warnings) io.stderr(`warning: ${warning}\n`)
    files.push({ name: haveSameName ? file : basename(file), bytes, included })
  }
  return { ...(files[0] as Source), further: files.slice(1) }
}

export async function upload(
  client: Client,
  source: Source,
  options: UploadOptions,
): Promise<Import> {
  return client.call({
    method: 'POST',
    path: '/api/v1/imports',
    ...(await formOf(source, options)),
  })
}

/** The preview's note has room for a hundred short names, and CSV has no notes. */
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

/** @param furtherChoices the choices that only one route has */
export async function formOf(
  source: Source,
  options: UploadOptions,
  furtherChoices: object = {},
): Promise<Form> {
  const { included = [], further = [] } = source
  const form = new FormData()
  const field = further.length === 0 ? 'file' : 'files'
  for (const { name, bytes } of [source, ...further]) form.append(field, new Blob([bytes]), name)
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
      restore: options.restore,
      ...furtherChoices,
    }),
  )
  if (included.length > 0) form.set('included', JSON.stringify(included))
  // Response is only used to encode the form as multipart.
  const body = new Response(form)
  return {
    fileType: body.headers.get('content-type') ?? '',
    file: new Uint8Array(await body.arrayBuffer()),
    timeoutMs: UPLOAD_TIMEOUT_MS,
  }
}

/** @throws UsageError */
function parseColumnMapping(text: string): [header: string, meaning: string] {
  const separator = text.lastIndexOf('=')
  if (separator > 0) return [text.slice(0, separator), text.slice(separator + 1)]
  throw new UsageError(`--column ${text}: write it as HEADER=MEANING`)
}

/** @throws UsageError */
async function readImportFile(path: string): Promise<Uint8Array<ArrayBuffer>> {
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
