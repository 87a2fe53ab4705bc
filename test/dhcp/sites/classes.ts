// Finds by simple patterns what a file's classes, conditions and tags look for in a request.
import { all, blocksOf, type Configuration } from './site.js'

/** A number is an option. */
type Subject = number | 'mac' | 'circuit' | 'remote'
/** A value that passes one test. Of a MAC it may be only the beginning. */
export type Trait = { readonly subject: Subject; readonly bytes: readonly number[] }

export type ClientClass = {
  /** Of the class or tag. A condition has none. */
  readonly label: string | undefined
  /** A member has all traits of one of these. */
  readonly alternatives: readonly (readonly Trait[])[]
  /** Nobody else is a member: no test is negated, and each was understood. */
  readonly isPlain: boolean
}

const SUBJECTS: readonly [RegExp, Subject][] = [
  [/circuit-?id|relay4\[1]|option\[82]\.option\[1]/, 'circuit'],
  [/remote-?id|relay4\[2]|option\[82]\.option\[2]/, 'remote'],
  [/vendor-?class|vendor:/, 60],
  [/user-?class/, 77],
  [/host-name|name-match/, 12],
  [/client-id/, 61],
  [/client-arch|client-system|pxe-system-type/, 93],
  [/\bhardware\b|pkt4\.mac|dhcp-mac/, 'mac'],
]
/** These steer the exchange or have a form of their own, so that a made-up value would spoil the request. */
const UNFIT: readonly Subject[] = [50, 51, 52, 53, 54, 55, 57, 81, 82, 94, 97, 118, 124, 125]
const LITERAL = /"((?:\\.|[^"\\])*)"|'([^']*)'|\b(0x[\da-f]+|[\da-f]{1,2}(?::[\da-f]{1,2})+|\d+)\b/i
const HEX = /^[\da-f]{1,2}([:-][\da-f]{1,2})+[:-]?$/i
const FILLER = 'x'.charCodeAt(0)

export function classesOf({ server, text }: Configuration): ClientClass[] {
  if (server === 'dnsmasq') return tagsOf(text)
  if (server === 'kea') {
    const classes: { name: string; test?: string }[] =
      JSON.parse(text).Dhcp4['client-classes'] ?? []
    const testOf = (name: string): string => classes.find(one => one.name === name)?.test ?? ''
    const builtIn = all(text, /VENDOR_CLASS_([^"']+)/g).map(value => `option[60] == '${value}'`)
    const expand = (test: string): string =>
      test.replace(/member\('([^']+)'\)/g, (_, name) => testOf(name))
    return [
      ...classes.map(({ name, test = '' }) => classOf(name, [expand(test)], text)),
      ...builtIn.map(test => classOf(undefined, [test], text)),
    ]
  }
  const classes = blocksOf(text, /\bclass\s+"[^"]+"\s*\{/g).map(block => {
    const [label] = all(block, /"([^"]+)"/g)
    const [key] = all(block, /\b(?:match(?!\s+if\b)|spawn\s+with)\s([^;]+)/g)
    const subclasses = [...text.matchAll(/\bsubclass\s+"([^"]+)"\s+("[^"]*"|[\w:]+)/g)]
      .filter(([, name]) => name === label)
      .map(([, , value]) => `${key} = ${value}`)
    return classOf(label, [...all(block, /\bmatch\s+if\b([^;]+)/g), ...subclasses], text)
  })
  const conditions = all(text, /(?<!match\s+)\b(?:els)?if\b([^{;]+)\{/g).map(test => [test])
  const switches = blocksOf(text, /\bswitch\s*\([^{]+\{/g).map(block =>
    all(block, /\bcase\s+("[^"]*"|[\w:]+)\s*:/g).map(value => `${block.split('{')[0]} = ${value}`),
  )
  return [...classes, ...[...conditions, ...switches].map(tests => classOf(undefined, tests, text))]
}

function classOf(
  label: string | undefined,
  conditions: readonly string[],
  text: string,
): ClientClass {
  const found = conditions
    .flatMap(condition => condition.split(/\bor\b/))
    .map(alternative => alternative.split(/\band\b/).map(test => traitOf(test, text)))
  return {
    label,
    alternatives: found
      .map(traits => traits.filter(one => one !== undefined))
      .filter(traits => traits.length > 0),
    isPlain:
      found.length > 0 &&
      !found.flat().includes(undefined) &&
      !/\bnot\b|!=/.test(conditions.join()),
  }
}

/** @param text the whole file, which may name options of its own */
function traitOf(test: string, text: string): Trait | undefined {
  const sides = test.split(/[=~!]+/)
  const [left = '', right = ''] = /^[\s(]*["']/.test(test) ? sides.reverse() : sides
  const [name] = all(left, /\b(?:option|exists)\s+([\w-]+)/g)
  const [code] = [
    ...all(left, /option\[(\d+)]/g),
    ...all(text, new RegExp(`option\\s+${name}\\s+code\\s+(\\d+)`, 'g')),
  ]
  const subject = subjectOf(left, code ?? (/\b(ipxe|gpxe)\./.test(left) ? '175' : undefined))
  if (subject === undefined) return undefined
  const [, quoted, single, bare] = LITERAL.exec(right) ?? []
  const words = test.includes('~')
    ? quoted?.replace(/\|.*|\[.*?]|\.[*+]|[\\^$()*+?]/g, '')
    : (quoted ?? single)
  const isSpelled = /binary-to-ascii|hexstring/.test(left) && HEX.test(words ?? '')
  const bytes =
    bare !== undefined || isSpelled ? bytesOf(bare ?? words ?? '') : unescaped(words || 'any')
  const offset = Number(/substring\s*\(.*?,\s*(\d+)\s*,\s*\w+\s*\)/s.exec(left)?.[1] ?? 0)
  const whole = [...Array<number>(offset).fill(FILLER), ...bytes]
  // dhcpd's `hardware` begins with the type.
  const value = /\bhardware\b/.test(left) && subject === 'mac' ? whole.slice(1, 7) : whole
  return value.length > 0 ? { subject, bytes: value } : undefined
}

function tagsOf(text: string): ClientClass[] {
  const lines = all(text, /^\s*((?:dhcp-|tag-if|pxe-service).*\S)/gm)
  const found = lines.map(line => {
    const [head = '', ...values] = line.split(/\s*,\s*/)
    const isTest = /^dhcp-(vendorclass|userclass|mac|circuitid|remoteid|match|name-match)\s*=/.test(
      head,
    )
    const [vendor] = all(line, /\bvendor:([^,]+)/g)
    if (vendor !== undefined)
      return { label: undefined, trait: { subject: 60, bytes: unescaped(vendor) } }
    const [maker] = all(line, /^dhcp-host\s*=.*?\b((?:[\da-f]{1,2}:)+)\*/gi)
    if (maker !== undefined)
      return { label: undefined, trait: { subject: 'mac' as const, bytes: bytesOf(maker) } }
    if (!isTest) return { label: all(line, /\bset:([^,\s]+)/g)[0], trait: undefined }
    const label = head.replace(/.*[=:]\s*/, '')
    const key = head.startsWith('dhcp-match') ? (values.shift() ?? '') : head.replace(/=.*/, '')
    const subject = subjectOf(key, /^\d+$/.exec(key)?.[0])
    const value = (values.join() || 'any').replace(/^"|"$|:?\*.*/g, '')
    const isBytes = subject === 'mac' || subject === 93 || HEX.test(value)
    const bytes = isBytes ? bytesOf(subject === 'mac' ? `${value}:` : value) : unescaped(value)
    return { label, trait: subject && bytes.length > 0 ? { subject, bytes } : undefined }
  })
  const tags = [...new Set(found.map(({ label }) => label))].map(label => {
    const traits = found.filter(one => one.label === label).map(({ trait }) => trait)
    const alternatives = traits.flatMap(trait => (trait ? [[trait]] : []))
    return { label, alternatives, isPlain: alternatives.length === traits.length }
  })
  const together = lines
    .map(line => all(line, /\b(?:tag|net):([\w.-]+)/g))
    .map(labels =>
      labels.flatMap(label => tags.find(one => one.label === label)?.alternatives[0] ?? []),
    )
    .filter(traits => traits.length > 1)
  return [...tags, { label: undefined, alternatives: together, isPlain: false }]
}

function subjectOf(words: string, code: string | undefined): Subject | undefined {
  const subject =
    SUBJECTS.find(([pattern]) => pattern.test(words))?.[1] ?? (code ? Number(code) : undefined)
  return subject === undefined || UNFIT.includes(subject) ? undefined : subject
}

/** From `0x0a0b`, `a:b` or a small number. */
function bytesOf(literal: string): number[] {
  if (/^0x/i.test(literal))
    return [...Buffer.from(literal.slice(2).replace(/^.(..)*$/, '0$&'), 'hex')]
  if (/^\d+$/.test(literal)) return [Number(literal) % 256]
  return all(literal, /[\da-f]{1,2}/gi).map(pair => Number.parseInt(pair, 16))
}

function unescaped(words: string): number[] {
  const text = words.replace(/\\(?:([0-7]{3})|x([\da-f]{2}))/gi, (_, octal, hex) =>
    String.fromCharCode(octal ? Number.parseInt(octal, 8) : Number.parseInt(hex, 16)),
  )
  return [...Buffer.from(text, 'latin1')]
}
