// How configurations name other files. The command line and the server must find the same statements.

export type Include = {
  /** As the statement has it. */
  readonly path: string
  /** If the path may be a folder: which of its files are read. */
  readonly takes?: (name: string) => boolean
  /** For a list, which is read after the whole configuration: turns its line into a statement. */
  readonly statementOf?: (line: string) => string
  /** Lists with a lower turn are read first. */
  readonly turn?: number
  /** The lines that stand before and after the file's text. */
  readonly frame?: readonly [before: string, after: string]
}

export type IncludeSyntax = {
  /** The format that has it, as an import names it. */
  readonly kind: string
  /** Matches includes, and the strings and comments in which there are none. */
  readonly pattern: RegExp
  readonly includeOf: (match: RegExpMatchArray) => Include | null
  /** Matches a secret's name in the first group, and its value in the second. A match without a value hides nothing. */
  readonly secret?: RegExp
  /** Whether a file that is named again is skipped. */
  readonly readsOnce?: true
}

const quotedPath = ([, path]: RegExpMatchArray): Include | null => (path ? { path } : null)

export const kea: IncludeSyntax = {
  kind: 'kea-config',
  pattern:
    /"(?:[^"\\\n]|\\.){0,4096}"?|(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|$)|<\?\s*include\s*"([^"\n]*)"\s*\?>/g,
  includeOf: quotedPath,
  secret: /("(?:secret|password)"\s*:)\s*("(?:[^"\\\n]|\\.){0,4096}"|<\?[^<>]*>)/g,
}

export const dhcpd: IncludeSyntax = {
  kind: 'dhcpd-conf',
  pattern:
    /"(?:[^"\\]|\\.){0,4096}"?|(?:\/\/ |#).*|(?<![^\s;{}])include\s*(?:#.*\n\s*)*"([^"\n]*)"\s*(?:#.*\n\s*)*;/gi,
  includeOf: quotedPath,
  // It matches without a value too. If it failed, the search would go over the same comments again and again.
  secret:
    /((?:^|[;{])[ \t]*secret)(?=[\s"#])\s*(?:#.*\s*)*(?:("[^"]*"|[\w+/=][\s\w+/=]*(?=;))|[\s\w+/=]*)/gim,
}

/** dnsmasq skips what editors leave behind. */
const isPlainName = (name: string): boolean => !/^\.|~$|^#.*#$/.test(name)
const wordsOf = (line: string): string[] => line.replace(/#.*/, '').trim().split(/\s+/)
const asHost = (line: string): string => `dhcp-host=${line}`
const asOption = (line: string): string => `dhcp-option=${line}`

function asRecord(line: string): string {
  const [ip, ...names] = wordsOf(line)
  return `host-record=${[...names, ip].join(',')}`
}

const ethers: Include = {
  path: '/etc/ethers',
  turn: 0,
  statementOf: line => (line.startsWith('+') ? '' : asHost(wordsOf(line).join(','))),
}

const dnsmasqLists: { readonly [option: string]: Omit<Include, 'path'> } = {
  'addn-hosts': { turn: 0, statementOf: asRecord },
  hostsdir: { turn: 0, statementOf: asRecord },
  'dhcp-hostsfile': { turn: 1, statementOf: asHost },
  'dhcp-optsfile': { turn: 1, statementOf: asOption },
  'dhcp-hostsdir': { turn: 2, statementOf: asHost },
  'dhcp-optsdir': { turn: 2, statementOf: asOption },
}

export const dnsmasq: IncludeSyntax = {
  kind: 'dnsmasq',
  pattern: new RegExp(
    `^[ \\t]*(?:(conf-file|conf-dir|${Object.keys(dnsmasqLists).join('|')})[ \\t]*=(.*)|read-ethers[ \\t]*(?:#.*)?$)`,
    'gm',
  ),
  readsOnce: true,
  includeOf([, option, rest = '']) {
    if (option === undefined) return ethers
    const path = rest.replace(/"([^"]*)"|\s#.*/g, '$1').trim()
    if (path === '') return null
    if (option === 'conf-file') return { path }
    if (option === 'conf-dir') return confDir(path)
    return { path, takes: isPlainName, ...dnsmasqLists[option] }
  },
}

/** `folder,*.conf` reads only such files; `folder,.bak` all but such. */
function confDir(value: string): Include | null {
  const [path, ...filters] = value.split(',').map(part => part.trim())
  const wanted = filters.filter(filter => /^\*./.test(filter)).map(filter => filter.slice(1))
  const skipped = filters.filter(filter => /^[^*]/.test(filter))
  const takes = (name: string): boolean => {
    const isEnding = (suffix: string) => name !== suffix && name.endsWith(suffix)
    const isWanted = wanted.length === 0 || wanted.some(isEnding)
    return isPlainName(name) && isWanted && !skipped.some(isEnding)
  }
  return path ? { path, takes } : null
}

/** They tell the reader of a zone file where an origin and an owner end. The first takes the include's origin. */
export const ZONE_INCLUDE_MARKS = { begin: '$INCLUDE-BEGIN', end: '$INCLUDE-END' } as const

export const zone: IncludeSyntax = {
  kind: 'zone-file',
  pattern: /^\$INCLUDE[ \t]+(?:"([^"\n]+)"|([^\s;"]+))(?:[ \t]+([^\s;]+))?.*/gim,
  includeOf: ([, quoted, bare = '', origin = '']) => ({
    path: quoted ?? bare,
    frame: [`${ZONE_INCLUDE_MARKS.begin} ${origin}`, ZONE_INCLUDE_MARKS.end],
  }),
}

/** Each line keeps its number. */
export function withoutSecrets(text: string, { secret }: IncludeSyntax): string {
  if (secret === undefined) return text
  return text.replace(secret, (all, name: string, value: string | undefined) =>
    value === undefined ? all : `${name} ""${all.slice(name.length).replace(/[^\n]/g, '')}`,
  )
}
