// A zone file as BIND reads it. Nothing here comes from the importer that is judged.
import { execFile } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { promisify } from 'node:util'
import { absolute, type Entry, entriesIn } from './records.js'

/** @property origin is also given to the import */
export type Source = { readonly file: string; readonly origin?: string | undefined }

/** Where a record is written. In the owner of a `$GENERATE`, `$` stands for the counter. */
export type Place = {
  readonly file: string
  readonly lines: number[]
  readonly owner: string
  readonly type: string
  /** The lines of the `$INCLUDE`s that lead here. */
  readonly via: readonly { readonly file: string; readonly line: number }[]
}

export type Zone = Source & {
  readonly name: string
  /** With includes and `$GENERATE` written out. */
  readonly text: string
  readonly entries: readonly Entry[]
  readonly places: readonly Place[]
}

const LENIENT = ['-i', 'none', '-k', 'ignore', '-n', 'ignore', '-m', 'ignore', '-r', 'ignore']
const TOKEN = /"(?:\\.|[^"\\])*"|;.*|[()]|(?:\\.|[^\s"();\\])+/g

/** @throws with BIND's complaint if it cannot load the file */
export async function compile(name: string, file: string): Promise<string> {
  const args = [...LENIENT, '-w', dirname(file), '-o', '-', name, file]
  return (await promisify(execFile)('named-compilezone', args, { maxBuffer: Infinity })).stdout
}

export async function readZone(source: Source): Promise<Zone> {
  const file = resolve(source.file)
  const byFileName = basename(file).replace(/^db\.|\.(?:zone|db)$/g, '')
  const places = placesIn(file, dirname(file), absolute(source.origin ?? byFileName), [])
  const name = places.find(({ type }) => type === 'SOA')?.owner
  if (name === undefined) throw new Error(`${file} has no SOA record`)
  const entries = entriesIn(await compile(name, file))
  const text = entries.map(one => `${one.owner} ${one.ttl} IN ${one.type} ${one.data}\n`).join('')
  return { ...source, file, name, text, entries, places }
}

/** BIND's output has no line numbers, and the import's report speaks of lines. */
function placesIn(file: string, folder: string, firstOrigin: string, via: Place['via']): Place[] {
  const places: Place[] = []
  let [origin, owner] = [firstOrigin, firstOrigin]
  const qualify = (name: string): string =>
    name === '@'
      ? origin
      : absolute(name.endsWith('.') ? name : `${name}.${origin.replace(/^\./, '')}`)
  const typeIn = (words: string[]): string =>
    words.find(word => !/^(?:\d.*|IN)$/i.test(word))?.toUpperCase() ?? ''
  for (const { lines, words, hasOwner } of statementsIn(readFileSync(file, 'latin1'))) {
    const [first = '', second = '', third] = words
    const directive = first.toUpperCase()
    if (directive === '$ORIGIN') origin = qualify(second)
    else if (directive === '$GENERATE')
      places.push({ file, lines, via, owner: qualify(third ?? ''), type: typeIn(words.slice(3)) })
    else if (directive === '$INCLUDE') {
      const inner = resolve(folder, second.replaceAll('"', ''))
      const path = [...via, { file, line: lines[0] ?? 0 }]
      if (existsSync(inner)) places.push(...placesIn(inner, folder, qualify(third ?? '@'), path))
    } else if (directive !== '$TTL') {
      if (hasOwner) owner = qualify(first)
      places.push({ file, lines, via, owner, type: typeIn(words.slice(hasOwner ? 1 : 0)) })
    }
  }
  return places
}

function statementsIn(text: string) {
  const statements: { lines: number[]; words: string[]; hasOwner: boolean }[] = []
  let depth = 0
  for (const [at, line] of text.split('\n').entries()) {
    if (depth === 0) statements.push({ lines: [], words: [], hasOwner: /^\S/.test(line) })
    statements.at(-1)?.lines.push(at + 1)
    for (const token of line.match(TOKEN) ?? []) {
      if (token === '(' || token === ')') depth += token === '(' ? 1 : -1
      else if (!token.startsWith(';')) statements.at(-1)?.words.push(token)
    }
  }
  return statements.filter(({ words }) => words.length > 0)
}
