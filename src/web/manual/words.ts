// Turns the words of the manual and of a query into the terms that the search compares.
import { stemmer } from 'stemmer'

const WORD = /[\p{L}\p{N}]+/gu
const IDENTIFIER = /--\p{L}[\p{L}\p{N}-]*|[\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)+/gu

/** People type questions such as "how do I add a host", in which these words say nothing about the topic. */
const FILLER_WORDS: ReadonlySet<string> = new Set(
  `a an the how do does i my our we you your can to of in on for is are be with and or it its from
  their make this that these which what where when by as into up s use using want need take`.split(
    /\s+/,
  ),
)

/** Other spellings of a word, and phrases that mean one word. They are replaced in the manual and in the query. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/(?<=\p{L}{3})is(?=(?:e[ds]?|ing|ations?)\b)/gu, 'iz'],
  [
    /(?<!(?:the|audit|raft|process) )\b(?:log|sign)(?:s|ged|ging|ed|ing)?[ -]?(?:in|on)\b/g,
    'login',
  ],
  [/\bdata ?cent(?:re|er)/g, 'datacenter'],
  [/\bhost name/g, 'hostname'],
  [/\bback(?:s|ed|ing)? up\b/g, 'backup'],
  [/\broll(?:s|ed|ing)? back\b/g, 'rollback'],
  [/\bset(?:s|ting)? up\b/g, 'setup'],
  [/\bfail(?:s|ed|ing)? over\b/g, 'failover'],
  [/\bread[ -]only\b/g, 'readonly'],
  [/\bhealth-?check/g, 'health check'],
  [/\bip address/g, 'address'],
  [/(?<= a )\/\d+\b/g, 'subnet'],
  [/\bset(?:s|ting)? aside\b/g, 'exclude'],
  [/\bturn(?:s|ed|ing)? on\b/g, 'enable'],
  [/\bturn(?:s|ed|ing)? off\b/g, 'disable'],
  // The stemmer would reduce "https" to "http".
  [/\bhttps\b(?!:)/g, 'tls'],
  [/\be-mail/g, 'email'],
  [/\bapi key/g, 'api token'],
  [/\bwon['’]?t\b/g, 'will not'],
  [/\bcan['’]?t\b/g, 'cannot'],
  [/n['’]t\b/g, ' not'],
]

/** Each line has words that network engineers use for the same thing. A word may be on only one line. */
const SYNONYMS: readonly string[] = [
  'add create new register',
  'delete remove decommission',
  'edit change modify update',
  'allocate assign carve',
  'find search lookup',
  'list show view',
  'undo revert undelete',
  'rollback downgrade',
  'restart reboot',
  'resize enlarge grow shrink expand extend',
  'renumber readdress',
  'copy clone duplicate',
  'import upload',
  'check verify validate test',
  'disable deactivate',
  'unused silent stale',
  'login authenticate auth',
  'configure setup config',
  'lost forgot forgotten',
  'failed dead broken crashed',
  'network subnet prefix cidr',
  'address ip ips',
  'host device machine',
  'site location',
  'utilization usage fullest',
  'spreadsheet csv excel xlsx',
  'bulk mass batch',
  'scan discovery discover sweep',
  'history audit',
  'permission rbac acl privilege',
  'readonly reader',
  'mail email smtp',
  'alert notification notify alarm',
  'tls ssl',
  'certificate cert',
  'mfa 2fa totp',
  'oidc openid',
  'siem splunk syslog',
  'kubernetes k8s',
  'console gui ui',
  'memory ram',
  'sizing hardware',
  'tutorial quickstart',
  'vxlan vni',
]

const conceptsByStem: ReadonlyMap<string, string> = new Map(
  SYNONYMS.flatMap((line, number) => line.split(' ').map(word => [stemmer(word), `~${number}`])),
)

/** Stemming is the slowest part of indexing, and most words occur many times. */
const stemsByWord = new Map<string, string>()

function stemOf(word: string): string {
  const stem = stemsByWord.get(word) ?? stemmer(word)
  stemsByWord.set(word, stem)
  return stem
}

function respell(text: string): string {
  return SPELLINGS.reduce(
    (result, [pattern, spelling]) => result.replace(pattern, spelling),
    text.toLowerCase(),
  )
}

/** The stems of a text's words, so that "replacing nodes" finds "replace a node". */
function stemsOf(words: readonly string[]): string[] {
  return words.filter(word => !FILLER_WORDS.has(word)).map(stemOf)
}

/** The term that a stem shares with its synonyms, or the stem itself if it has none. */
export function conceptOf(stem: string): string {
  return conceptsByStem.get(stem) ?? stem
}

/** The concepts of a text in their order, between spaces, so that `includes` finds each of a query's `pairsOf`. */
export function conceptLineOf(text: string): string {
  return ` ${stemsOf(respell(text).match(WORD) ?? [])
    .map(conceptOf)
    .join(' ')} `
}

/** Each two neighbouring words. They count more than scattered words: "at rest" is not about the REST API. */
export function pairsOf(stems: readonly string[]): string[] {
  const concepts = stems.map(conceptOf)
  return concepts.slice(1).map((concept, before) => ` ${concepts[before]} ${concept} `)
}

/** The terms under which a text is found. An identifier such as `network-in-use` also counts as one word. */
export function termsOf(text: string): string[] {
  const respelled = respell(text)
  const stems = stemsOf(respelled.match(WORD) ?? [])
  return [
    ...stems,
    ...stems.flatMap(stem => conceptsByStem.get(stem) ?? []),
    ...stemsOf(respelled.match(IDENTIFIER) ?? []),
  ]
}

/** An identifier that the manual has is searched only as a whole, because its parts are common words. */
export function stemsOfQuery(query: string, isKnown: (stem: string) => boolean): string[] {
  return respell(query)
    .split(/\s+/)
    .flatMap(part => {
      const identifiers = stemsOf(part.match(IDENTIFIER) ?? []).filter(isKnown)
      return identifiers.length > 0 ? identifiers : stemsOf(part.match(WORD) ?? [])
    })
}
