// Splits a zone file into its directives and records (RFC 1035, 5.1), with names and TTLs as BIND completes them.
import { TTL_MAX } from '../../../ledger/index.js'
import { ZONE_INCLUDE_MARKS } from '../../../lib/index.js'
import { RecordGenerator } from './zone-generate.js'

/** A quoted string, a comment, a parenthesis, or a word, which may have a quoted part as in `alpn="h2,h3"`. */
const TOKEN = /"(?:\\.|[^"\\])*"|;.*|[()]|(?:\\.|="(?:\\.|[^"\\])*"|[^\s;()])+/g
/** `AWS` is the class of Route 53's aliases, and `ANY` that of a transfer's signature. */
const CLASS = /^(?:IN|CH|CHAOS|HS|HESIOD|ANY|AWS|CLASS\d+)$/i
/** Windows adds a timestamp to dynamic records. */
const AGE = /^\[AGE:\d+\]$/i
const SECONDS: { readonly [unit: string]: number } = { m: 60, h: 3600, d: 86_400, w: 604_800 }
/** No name is longer, even if each of its 255 bytes is written as an escape. */
const NAME_CHARACTERS_MAX = 1020
const LONG_NAME = 'its name is longer than the 255 bytes that DNS allows'

export type Statement = {
  readonly row: number
  readonly lastRow: number
  /** The first line. */
  readonly text: string
  readonly origin: string | null
  readonly owner: string
  /** Of a record, or a directive such as `$TTL`; in capitals. */
  readonly type: string
  readonly words: readonly string[]
  /** null if nothing in the file gives one. */
  readonly ttl: number | null
  /** Among the lines of one owner that stand together, the first TTL of each type counts. */
  readonly setTtl?: number | null
  /** Unless it is IN. */
  readonly otherClass?: string
  /** Why it cannot be read. */
  readonly fault?: string
  /** Its owner is a relative name, and there is no origin. */
  readonly isUnplaced?: boolean
}
type Line = Pick<Statement, 'row' | 'lastRow' | 'text' | 'fault'> & {
  readonly words: string[]
  readonly hasOwner: boolean
}
type Scope = { origin: string | null; owner: string; isUnplaced: boolean }

/** @param origin the zone's name, as a server's configuration would give it @throws FileRefused */
export function* statementsOf(text: string, origin: string | null): Generator<Statement> {
  const [reader, generator] = [new StatementReader(origin), new RecordGenerator()]
  for (const line of linesOf(text)) {
    if (line.words[0]?.toUpperCase() !== '$GENERATE' || line.fault) yield reader.read(line)
    else {
      const records = generator.expand(line.row, line.words.slice(1))
      if (typeof records === 'string') yield reader.read({ ...line, fault: records })
      else
        for (const record of records)
          yield reader.readApart({ ...line, words: record.match(TOKEN) ?? [], hasOwner: true })
    }
  }
}

function* linesOf(text: string): Generator<Line> {
  const lines = text.split('\n')
  for (let at = 0; at < lines.length;) {
    const [row, line] = [at + 1, lines[at] as string]
    const words: string[] = []
    let open = 0
    do
      for (const token of lines[at++]?.match(TOKEN) ?? [])
        if (token === '(' || token === ')') open += token === '(' ? 1 : -1
        else if (!token.startsWith(';')) words.push(token)
    while (open > 0 && at < lines.length)
    if (words.length === 0) continue
    const read = { row, lastRow: at, text: line.trim(), words, hasOwner: /^[^\s$]/.test(line) }
    // What follows a parenthesis that is never closed is not part of the record.
    if (open <= 0) yield read
    else yield { ...read, lastRow: row, fault: 'its ( is never closed, so the rest is not read' }
  }
}

class StatementReader {
  #scope: Scope
  /** Of the files that include the current one. */
  readonly #outer: Scope[] = []
  #defaultTtl: number | null = null
  #lastTtl: number | null = null
  #run = { owner: '', ttls: new Map<string, number | null>() }

  constructor(origin: string | null) {
    this.#scope = { origin, owner: origin ?? '', isUnplaced: false }
  }

  /** The next line does not inherit its owner. */
  readApart(line: Line): Statement {
    const scope = { ...this.#scope }
    const statement = this.read(line)
    this.#scope = scope
    return statement
  }

  read({ hasOwner, ...line }: Line): Statement {
    const { words } = line
    if (!hasOwner && words[0]?.startsWith('$')) return this.#directive(line)
    // Route 53 writes an asterisk in octal.
    const written = hasOwner ? (words.shift() as string).replaceAll('\\052', '*') : null
    let [ttlText, otherClass]: (string | undefined)[] = []
    let typeAt = 0
    for (; typeAt < words.length; typeAt++) {
      const word = words[typeAt] as string
      if (/^\d/.test(word) && ttlText === undefined) ttlText = word
      else if (CLASS.test(word)) otherClass = /^(?:IN|CLASS1)$/i.test(word) ? otherClass : word
      else if (!AGE.test(word)) break
    }
    const type = words.splice(0, typeAt + 1)[typeAt]?.toUpperCase() ?? ''
    if (written !== null) this.#setOwner(written, type === 'SOA')
    const ttl = ttlText === undefined ? this.#impliedTtl(type, words) : secondsOf(ttlText)
    const setTtl = this.#ttlInRun(type, ttl)
    this.#lastTtl = setTtl ?? this.#lastTtl
    const isBadTtl = ttlText !== undefined && ttl === null
    return {
      ...(isBadTtl && { fault: `'${ttlText?.slice(0, 60)}' is no TTL, such as 300 or 1h30m` }),
      ...(this.#scope.owner.length > NAME_CHARACTERS_MAX && { fault: LONG_NAME }),
      ...line,
      ...this.#scope,
      ...(otherClass !== undefined && { otherClass }),
      type,
      ttl,
      setTtl,
    }
  }

  #setOwner(written: string, isSoa: boolean): void {
    const scope = this.#scope
    // Cloudflare writes the zone's name in the SOA record without its final dot.
    const isTop =
      isSoa &&
      written.includes('.') &&
      (scope.origin ?? written).toLowerCase() === written.toLowerCase()
    if (isTop || (isSoa && written.endsWith('.'))) scope.origin ??= qualifiedName(written, null)
    scope.owner = qualifiedName(written, isTop ? null : scope.origin)
    scope.isUnplaced = scope.origin === null && !written.endsWith('.')
  }

  #ttlInRun(type: string, ttl: number | null): number | null {
    const owner = this.#scope.owner.toLowerCase()
    if (owner !== this.#run.owner) this.#run = { owner, ttls: new Map() }
    const first = this.#run.ttls.get(type) ?? ttl
    this.#run.ttls.set(type, first)
    return first
  }

  #impliedTtl(type: string, words: readonly string[]): number | null {
    if (type === 'SOA' && this.#lastTtl === null) this.#defaultTtl ??= secondsOf(words[6] ?? '')
    return this.#defaultTtl ?? this.#lastTtl
  }

  #directive(line: Omit<Line, 'hasOwner'>): Statement {
    const type = (line.words.shift() as string).toUpperCase()
    const [value] = line.words
    const ttl = type === '$TTL' ? secondsOf(value ?? '') : null
    const isBegin = type === ZONE_INCLUDE_MARKS.begin
    this.#defaultTtl = ttl ?? this.#defaultTtl
    if (isBegin) this.#outer.push({ ...this.#scope })
    if (type === ZONE_INCLUDE_MARKS.end) this.#scope = this.#outer.pop() ?? this.#scope
    if ((isBegin || type === '$ORIGIN') && value !== undefined)
      this.#scope.origin = qualifiedName(value, this.#scope.origin)
    const isKnown = /^\$(?:ORIGIN|INCLUDE|DATE)/.test(type) || ttl !== null
    const fault = type === '$TTL' ? 'it gives no TTL, such as 300 or 1h30m' : 'it is not known'
    return { ...(!isKnown && { fault }), ...line, ...this.#scope, type, ttl }
  }
}

/** As in `300` or `1h30m`. */
function secondsOf(text: string): number | null {
  if (!/^(?=\d)(?:\d{1,10}[smhdw]){0,9}\d{0,10}$/i.test(text)) return null
  const seconds = [...text.toLowerCase().matchAll(/(\d+)(\D?)/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (SECONDS[unit] ?? 1),
    0,
  )
  // RFC 2181, section 8.
  return seconds > TTL_MAX ? 0 : seconds
}

/** A name that is too long is cut, though it stays too long, because any number of records may inherit it. */
export function qualifiedName(name: string, origin: string | null): string {
  if (name === '@') return origin ?? ''
  const relative = origin ? `${name}.${origin}` : name
  const whole = name.endsWith('.') ? name.slice(0, -1) : relative
  return whole.slice(0, NAME_CHARACTERS_MAX + 1)
}
