// Finds the name of a zone file's zone, which often only the old server's configuration has.
import { dnsNameOf } from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import type { Choices } from '../../choices.js'
import { type Clause, uncoded } from '../../clauses/clause.js'
import { RowRefused } from '../../refusal.js'
import { type Statement, statementsOf } from './zone-statements.js'

const AFFIXES = /^(?:db|zone)\.|(?:\.(?:zone|db|dns|hosts|txt|signed|fwd|forward|rev))+$/gi
/** Without an affix, `lab.example` is a zone's name, but `lab.old` is not. */
const USUAL_END = /\.(?:arpa|com|net|org|edu|example|test|internal|lan)$/
/** The second line of a file that Windows has written. */
const WINDOWS_TITLE =
  /^;\s+Database file \S+ for (?:Default zone scope in zone (\S+)\.|(\S+) zone\.)/m

export type ZoneName = {
  /** In lower case. null if nothing says it. */
  readonly zone: string | null
  /** With which the file is read. */
  readonly origin: string | null
  /** Where the name is from, unless the user or the file's records gave it. */
  readonly note?: Clause
}

/** @throws FileRefused */
export function zoneNameIn(text: string, { origin, fileName }: Choices): ZoneName {
  const top = topOf(statementsOf(text, origin))
  if (origin !== null && top?.type === 'SOA' && top.owner.toLowerCase() !== origin)
    throw new RowRefused(
      'file-not-readable',
      top.row,
      `: the SOA record is that of ${excerptOf(top.owner)}, but the origin is given as ${origin}.`,
    )
  const own = top?.type === 'SOA' ? !top.isUnplaced && top.owner : top?.origin
  const zone = origin ?? (own ? own.toLowerCase() : null)
  // Records may stand above an SOA record that names the zone.
  if (zone !== null)
    return { zone, origin: origin ?? (top?.type === 'SOA' ? selfOrigin(text, zone) : null) }
  const [, scoped, plain] = WINDOWS_TITLE.exec(text.slice(0, 1000)) ?? []
  const titled = dnsNameOf(scoped ?? plain ?? '')
  const found = titled ?? nameInFileName(fileName ?? '', text)
  if (found === null) return { zone: null, origin: null }
  const source = titled === null ? "the file's name" : "the file's first comment"
  const note = `The zone is read as ${found}, from ${source}. If that is wrong, name it (--origin).`
  return { zone: found, origin: found, note: uncoded(note) }
}

/** A first `$ORIGIN` that lacks its final dot must not be appended to itself. */
function selfOrigin(text: string, zone: string): string | null {
  return /^\$ORIGIN/im.test(text) ? null : zone
}

/** The SOA record, or else the first record. */
function topOf(statements: Iterable<Statement>): Statement | null {
  let first: Statement | null = null
  for (const statement of statements) {
    if (statement.type === 'SOA') return statement
    if (!statement.type.startsWith('$')) first ??= statement
  }
  return first
}

function nameInFileName(fileName: string, text: string): string | null {
  const base = fileName.replace(/^.*[/\\]/, '')
  const name = dnsNameOf(base.replace(AFFIXES, ''))
  // `db.10.0.1` does not say in which order its numbers stand.
  if (name === null || !/\.[a-z][\w-]*$/.test(name)) return null
  const hasAffix = name.length < base.replace(/\.txt$/i, '').length
  return hasAffix || USUAL_END.test(name) || text.toLowerCase().includes(`.${name}.`) ? name : null
}
