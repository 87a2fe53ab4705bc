// Makes one text of a configuration and the files that it includes. It opens nothing itself.
import { type Include, type IncludeSyntax, withoutSecrets } from './syntax.js'

export const INCLUDE_DEPTH_MAX = 16
/** In these two, a file counts each time that it is included. */
export const INCLUDES_MAX = 10_000
export const EXPANDED_BYTES_MAX = 32 * 1024 * 1024

/** An element of the form's field `included`. */
export type UploadedInclude = {
  /** As its statement has it; in a folder, followed by `/` and the file's name. */
  readonly path: string
  /** What rows call the file, the same for all paths to it. By default the path; null for the main file. */
  readonly name?: string | null
  /** In base64. null: the file could not be read. Absent: a folder. */
  readonly content?: string | null
}

/** `name` is null for the main file. Lines end in \n. */
type NamedText = { readonly name: string | null; readonly text: string }
/** Whole lines of the expanded text, which begin in line `row` of their file. */
export type TextPiece = NamedText & { readonly row: number }
export type OpenedFile = NamedText & { readonly isInFolder: boolean }
/** Gives a statement's files in the order of their names, and null for each that cannot be had. */
export type IncludeOpener = (include: Include) => Iterable<OpenedFile | null>

export class IncludesRefused extends Error {
  override readonly name = 'IncludesRefused'
}

/** A statement stays unless all its files were read. @throws IncludesRefused */
export function expandIncludes(
  text: string,
  syntax: IncludeSyntax,
  open: IncludeOpener,
): TextPiece[] {
  return new Expansion(syntax, open).of(text)
}

export function lineBreaksIn(text: string): number {
  let count = 0
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++
  return count
}

class Expansion {
  readonly #pieces: TextPiece[] = []
  readonly #late: (TextPiece & { readonly rank: number })[] = []
  readonly #read = new Set<string | null>([null])
  #count = 0
  #bytes = 0

  constructor(
    private readonly syntax: IncludeSyntax,
    private readonly open: IncludeOpener,
  ) {}

  of(text: string): TextPiece[] {
    this.#bytes = Buffer.byteLength(text)
    this.#expand({ name: null, text }, [])
    return [...this.#pieces, ...this.#late.sort((a, b) => a.rank - b.rank)]
  }

  #expand({ name, text: whole }: NamedText, above: readonly (string | null)[]): void {
    const chain = [...above, name]
    const refuse = (what: string) =>
      new IncludesRefused(`${what}: ${chain.map(one => one ?? 'the main file').join(' > ')}.`)
    if (above.includes(name)) throw refuse('A file includes itself')
    if (above.length > INCLUDE_DEPTH_MAX)
      throw refuse(`Includes are nested more than ${INCLUDE_DEPTH_MAX} deep`)
    this.#read.add(name)
    const text = withoutSecrets(whole, this.syntax)
    let [from, row] = [0, 1]
    const cutTo = (to: number): TextPiece => {
      const piece = { name, row, text: text.slice(from, to) }
      from = to
      row += lineBreaksIn(piece.text)
      return piece
    }
    for (const match of text.matchAll(this.syntax.pattern)) {
      const include = this.syntax.includeOf(match)
      if (include === null) continue
      this.#pieces.push(cutTo(match.index))
      const statement = cutTo(match.index + match[0].length)
      const [before, after] = include.frame?.map(text => ({ ...statement, text })) ?? []
      if (before) this.#pieces.push(before)
      if (!this.#follow(include, chain)) this.#pieces.push(statement)
      if (after) this.#pieces.push(after)
    }
    this.#pieces.push(cutTo(text.length))
  }

  /** @returns whether all its files were read */
  #follow(include: Include, chain: readonly (string | null)[]): boolean {
    const { path, turn = 0, statementOf } = include
    const countBefore = this.#count
    let isWhole = true
    for (const file of this.open(include)) {
      this.#charge(path, file?.text ?? '')
      if (file === null) isWhole = false
      else if (statementOf !== undefined) {
        const text = file.text.replace(/^[ \t]*([^\s#].*)/gm, (_, line) => statementOf(line))
        // Within a turn, dnsmasq reads files before folders, and begins with the last statement.
        const rank = (2 * turn + Number(file.isInFolder)) * INCLUDES_MAX - countBefore
        this.#late.push({ name: file.name, row: 1, rank, text })
      } else if (!this.syntax.readsOnce || !this.#read.has(file.name)) this.#expand(file, chain)
    }
    // An empty folder is work too.
    if (this.#count === countBefore) this.#charge(path, '')
    return isWhole
  }

  #charge(path: string, text: string): void {
    this.#bytes += Buffer.byteLength(text)
    if (this.#bytes > EXPANDED_BYTES_MAX) throw includesTooLarge(path)
    if (++this.#count > INCLUDES_MAX)
      throw new IncludesRefused(`With ${path}, files are included more than ${INCLUDES_MAX} times.`)
  }
}

export function includesTooLarge(path: string): IncludesRefused {
  return new IncludesRefused(
    `With ${path}, the file and all that it includes have more than ${EXPANDED_BYTES_MAX / 2 ** 20} MiB.`,
  )
}
