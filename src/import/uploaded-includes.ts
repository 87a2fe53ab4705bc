// Finds a configuration's includes among the files that were uploaded with it. A path is only a key: none is opened.
import { posix } from 'node:path'
import {
  expandIncludes,
  type IncludeOpener,
  IncludesRefused,
  includeSyntaxOf,
  type OpenedFile,
  type TextPiece,
  type UploadedInclude,
  valueAt,
} from '../lib/index.js'
import { FileRefused } from './refusal.js'
import { decode, type Encoding, type Text } from './text.js'

const NAME_CHARACTERS_MAX = 200

export type Expanded = {
  /** The format whose includes were followed. */
  readonly kind: string
  /** The files that were read, each once. */
  readonly names: readonly string[]
  readonly pieces: readonly TextPiece[]
  /** The first included file whose encoding was guessed. */
  readonly guessed: Text | null
}

/**
 * @param included the form's field
 * @param encoding the user's choice
 * @returns null if the text includes nothing
 * @throws FileRefused
 */
export function withIncludes(
  text: string,
  included: Buffer,
  encoding: Encoding | null,
): Expanded | null {
  const entries = parseEntries(included)
  const syntax = includeSyntaxOf(text)
  if (syntax === null) return null
  const names = new Set<string>()
  let guessed: Text | null = null
  const open = openerOf(entries, ({ path, name = path, content }, isInFolder) => {
    if (typeof content !== 'string') return null
    const decoded = decodeIncluded(path, Buffer.from(content, 'base64'), encoding)
    if (decoded.guessed) guessed ??= decoded
    const shown = name?.slice(-NAME_CHARACTERS_MAX).replace(/[\p{Cc}\p{Cs}]/gu, ' ') ?? null
    if (shown !== null) names.add(shown)
    return { name: shown, text: decoded.text, isInFolder }
  })
  try {
    const pieces = expandIncludes(text, syntax, open)
    return { kind: syntax.kind, names: [...names], pieces, guessed }
  } catch (error) {
    throw error instanceof IncludesRefused ? notReadable(error.message) : error
  }
}

function openerOf(
  entries: readonly UploadedInclude[],
  read: (entry: UploadedInclude, isInFolder: boolean) => OpenedFile | null,
): IncludeOpener {
  const keyOf = (path: string) => posix.join(path, '.')
  const byPath = new Map(entries.map(entry => [keyOf(entry.path), entry]))
  const byFolder = new Map<string, UploadedInclude[]>()
  for (const [path, entry] of [...byPath].sort(([a], [b]) => (a < b ? -1 : 1)))
    if (entry.content !== undefined) valueAt(byFolder, posix.dirname(path), []).push(entry)
  return function* ({ path, takes }) {
    const entry = byPath.get(keyOf(path))
    if (entry === undefined) yield null
    else if (entry.content !== undefined || takes === undefined) yield read(entry, false)
    else
      for (const inner of byFolder.get(keyOf(path)) ?? [])
        if (takes(posix.basename(inner.path))) yield read(inner, true)
  }
}

/** The files may differ in their encodings, so the user's choice only replaces a guess. */
function decodeIncluded(path: string, bytes: Buffer, encoding: Encoding | null): Text {
  try {
    const text = decode(bytes)
    const isChosen = text.guessed && encoding !== null && !/^utf/.test(text.encoding)
    return isChosen && !/^utf-16/.test(encoding) ? decode(bytes, encoding) : text
  } catch (error) {
    throw error instanceof FileRefused ? notReadable(`The included ${path} is not text.`) : error
  }
}

function parseEntries(included: Buffer): readonly UploadedInclude[] {
  try {
    const entries: unknown = JSON.parse(included.toString())
    if (Array.isArray(entries) && entries.every(isEntry)) return entries
  } catch {
    // Refused below, without the parser's message, which quotes the files.
  }
  throw notReadable('The field included must be a JSON list of {path, content}, in base64.')
}

function isEntry({ path, name, content, ...others }: Record<string, unknown>): boolean {
  return (
    [path, name ?? '', content ?? ''].every(value => typeof value === 'string') &&
    !/[^\w+/=\r\n-]/.test(String(content)) &&
    Object.keys(others).length === 0
  )
}

const notReadable = (message: string) => new FileRefused('file-not-readable', message)
