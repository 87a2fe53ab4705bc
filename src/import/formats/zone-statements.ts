// Splits a zone file into its directives and records (RFC 1035, 5.1).

/** A quoted string, a comment, a parenthesis or a word. */
const TOKEN = /"(?:\\.|[^"\\])*"|;.*|[()]|(?:\\.|[^\s;()])+/g
/** Windows adds a timestamp, `[AGE:3636]`, to dynamic records. */
const TTL_OR_CLASS = /^(?:\d\w*|IN|CH|HS|\[AGE:\d+\])$/i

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
}

export function* statementsOf(text: string): Generator<Statement> {
  let origin: string | null = null
  let owner = ''
  const lines = text.split('\n')
  for (let at = 0; at < lines.length; ) {
    const [row, line] = [at + 1, lines[at] as string]
    const words: string[] = []
    let open = 0
    do
      for (const token of lines[at++]?.match(TOKEN) ?? [])
        if (token === '(' || token === ')') open += token === '(' ? 1 : -1
        else if (!token.startsWith(';')) words.push(token)
    while (open > 0 && at < lines.length)
    if (words.length === 0) continue
    const written = /^[^\s$]/.test(line) ? (words.shift() as string) : null
    if (written !== null) owner = qualifiedName(written, origin)
    while (TTL_OR_CLASS.test(words[0] ?? '')) words.shift()
    const type = words.shift()?.toUpperCase() ?? ''
    if (type === '$ORIGIN') origin = qualifiedName(words[0] ?? '', origin)
    if (type === 'SOA' && written?.endsWith('.')) origin ??= owner
    // What follows a parenthesis that is never closed is not part of the record.
    if (open > 0) yield { row, lastRow: row, text: line.trim(), origin, owner, type: '(', words }
    else yield { row, lastRow: at, text: line.trim(), origin, owner, type, words }
  }
}

export function qualifiedName(name: string, origin: string | null): string {
  if (name === '@') return origin ?? ''
  if (name.endsWith('.')) return name.slice(0, -1)
  return origin ? `${name}.${origin}` : name
}
