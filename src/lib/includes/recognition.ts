// Tells whether a text is of a format that has includes. A line that looks like an include proves nothing, as anybody
// may write one into a cell or a description. So the format is told by what stands before that line.
import { dhcpd, dnsmasq, type IncludeSyntax, kea, zone } from './syntax.js'

/** Markdown's, around a pasted configuration. */
const FENCES = /^[ \t]*(?:```|~~~).*/gm
const HASH_COMMENTS = /#.*/g
const KEA_COMMENTS = /(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|$)/g
const DHCPD_COMMENTS = /(?:\/\/ |#).*/g
const ZONE_COMMENTS = /^[ \t]*(?:;|#|\/\/).*/gm
/** Enough for a first statement, and little for a pattern to go back over. */
const START_CHARACTERS = 1000

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(`^(?:${patterns.map(({ source }) => source).join('|')})`, 'i')

const ZONE_START = anyOf(
  /\$(?:origin|ttl|generate)\s/,
  /(?:[\w@*./-]+\s+)?(?:(?:\d\w*|in)\s+){0,2}soa\s+[\w@.-]+\s+[\w@(]/,
  /(?:[\w@*./-]+\s+)?(?:(?:\d\w*|in)\s+){0,2}(?:a\s+\d+\.|aaaa\s+[\da-f]*:)/,
  /(?:[\w@*./-]+\s+)?(?:\d\w*\s+)?in\s+(?:\d\w*\s+)?(?:ns|ptr|cname|mx|txt|srv|caa)\s/,
  /[\w@*./-]+\s+(?:\d\w*\s+)?(?:ns|ptr|cname|mx\s+\d+)\s+[\w-]+\./,
)
/** A part of a configuration may begin without its brackets. */
const KEA_START = /^[\s,[{]*(?:"[^"\n]*"\s*:|$)/
/** A table's header may have semicolons too, but its titles are no such statements. */
const DHCPD_START = anyOf(
  /(?:not\s+)?authoritative\s*;/,
  /subnet6?\s+[\da-f]+[.:]|(?:group|pool)\s*\{|on\s+(?:commit|expiry|release)\s*(?:\{|or\s)/,
  /(?:host|group|class|key|zone|failover\s+peer)\s+(?:"[^"]*"|[\w.:-]+)\s*\{/,
  /if\s+(?:not|exists|option|substring|known|\()/,
  /(?:option|allow|deny|ignore|filename|subclass|set)\s+[^\s;]/,
  /(?!ip-|mac-)[a-z]+\d?(?:-[a-z\d]+)+\s+[^\s;]/,
  /\w{4,}\s*=[^;\n]*;/,
)
const NO_DNSMASQ_LINE = /^[ \t]*(?![a-z][a-z\d-]*[ \t]*(?:=|$))\S/m

function beginsWith(start: RegExp, comments: RegExp): (before: string) => boolean {
  return before => {
    const statements = before.replace(comments, '').trimStart()
    return statements === '' || start.test(statements.slice(0, START_CHARACTERS))
  }
}

/** Each syntax, with the test of all that stands before its first include. */
const formats: readonly (readonly [IncludeSyntax, (before: string) => boolean])[] = [
  [zone, beginsWith(ZONE_START, ZONE_COMMENTS)],
  [kea, beginsWith(KEA_START, KEA_COMMENTS)],
  [dhcpd, beginsWith(DHCPD_START, DHCPD_COMMENTS)],
  [dnsmasq, before => !NO_DNSMASQ_LINE.test(before.replace(HASH_COMMENTS, ''))],
]

/** @returns null if the text includes nothing */
export function includeSyntaxOf(text: string): IncludeSyntax | null {
  for (const [syntax, isOfFormat] of formats) {
    const before = textBeforeInclude(text, syntax)
    if (before !== null && isOfFormat(before.replace(FENCES, ''))) return syntax
  }
  return null
}

function textBeforeInclude(text: string, syntax: IncludeSyntax): string | null {
  for (const match of text.matchAll(syntax.pattern))
    if (syntax.includeOf(match) !== null) return text.slice(0, match.index)
  return null
}
