// What one statement of a dhcpd.conf means for an answer.

import { type OptionDefinition, standardOption } from '../../../../lib/index.js'
import { clause } from '../../../clauses/clause.js'
import type { AnswerPart } from '../../../loss.js'
import { type Condition, DECLARED, not } from '../conditions.js'
import { type Encoded, encodeOption, readHex, textOf, UNREADABLE } from '../option-values.js'
import type { Site } from '../server-model.js'
import {
  type Harm,
  harms,
  lostSetting,
  restriction,
  type Setting,
  type Source,
  setting,
  subOption,
} from '../settings.js'
import { bytesOf, type Statement, tokensOf } from './dhcpd-syntax.js'
import { DhcpdTests } from './dhcpd-tests.js'

export const UNKNOWN_CLIENTS = 'deny unknown-clients'
/** `use-host-decl-names`. It has parts only if it is on. */
export const DECLARED_NAMES = 'other declared-names'

const byDefault = (key: Setting['key'], name: string, seconds: number) =>
  setting(key, String(seconds), {
    row: null,
    statement: `${name} ${seconds}, which is dhcpd's default`,
  })
export const dhcpdDefaults: readonly Setting[] = [
  byDefault('lease', 'default-lease-time', 43_200),
  byDefault('lease-min', 'min-lease-time', 300),
  byDefault('lease-max', 'max-lease-time', 86_400),
]

/** Read with their declaration, or what our server does anyway. */
const READ_ELSEWHERE = /^(?:hardware|fixed-\w+|match|spawn|authoritative|dynamic)$/
const ABOUT_THE_SERVER =
  /^(?:log|log-\S+|set|unset|key|omapi-\S+|\S+-file-name|db-time-format|lease-id-format|local-address6?|interface|server-(?:identifier|duid|id-check)|ping-\S+|one-lease-per-client|delayed-ack|max-ack-delay|dont-use-fsync|stash-agent-options|abandon-lease-time|preferred-lifetime|dhcp-cache-threshold|echo-client-id|always-reply-rfc1048|dynamic-bootp-\S+|ddns-\S+|do-\w+-updates|update-\S+)$/
const TYPE_WORDS: readonly (readonly [RegExp, string])[] = [
  [/unsigned integer /g, 'u'],
  [/(?:signed )?integer /g, 'i'],
  [/ip-address/g, 'ip'],
  [/boolean/g, 'flag'],
  [/string/g, 'bytes'],
  [/domain-list(?: compressed)?/g, 'name+'],
  [/domain-name/g, 'name'],
  [/\{ | \}| ,/g, ''],
  [/^array of (.*)/g, '$1*'],
  [/array of (\w+)$/g, '$1+'],
]

const feature = (...parts: AnswerPart[]): Harm => ({ ...harms.feature, parts })
export const CLIENT_ID: Harm = {
  effect: clause('row-loss-client-id'),
  parts: ['address', 'option-61'],
}
/** What these do unless they are switched off. */
const features = new Map<string, Harm>([
  ['ddns-update-style', harms.dnsUpdates],
  ['on', harms.feature],
  ['execute', harms.feature],
  ['failover', harms.feature],
  ['always-broadcast', harms.feature],
  ['not', harms.feature],
  ['get-lease-hostnames', feature('option-12')],
  ['use-lease-addr-for-default-route', feature('option-3')],
  ['lease', harms.restriction],
  ['min-secs', harms.restriction],
  ['host-identifier', CLIENT_ID],
  ['uid', CLIENT_ID],
])

export class DhcpdStatements {
  readonly #definitions = new Map<string, OptionDefinition>()
  /** Those whose codes or lengths take more than a byte. */
  readonly #wideSpaces = new Set<string>()

  readonly tests = new DhcpdTests(name => this.#definitionOf(name)?.code)

  constructor(readonly site: Pick<Site, 'addresses' | 'ignored'>) {}

  settingsOf(statement: Statement, source: Source): Setting[] {
    if (READ_ELSEWHERE.test(statement.words[0] ?? '')) return []
    const [first = '', ...rest] = tokensOf(statement)
    const word = first.toLowerCase()
    if (word === 'option') return this.#option(rest, source)
    // A lease file has a host's settings in this form.
    if (word === 'supersede' && !/^server\./.test(rest[0] ?? '')) return this.#option(rest, source)
    if (/^(?:allow|deny|ignore)$/.test(word))
      return permit(word === 'allow', rest.join('-').toLowerCase(), source)
    const name = word === 'supersede' ? String(rest.shift()).replace('server.', '') : word
    return this.#parameter(
      name,
      rest.filter((token, at) => at > 0 || token !== '=').join(' '),
      source,
    )
  }

  #parameter(name: string, value: string, source: Source): Setting[] {
    const isOff = /^(?:off|false|none|0+)$/i.test(value)
    const one = (key: Setting['key'], read: Encoded | null) => [setting(key, read, source)]
    const seconds = /^(?:-1|infinite)$/.test(value)
      ? 'Infinity'
      : /^\d+$/.test(value)
        ? value
        : UNREADABLE
    switch (name) {
      case 'default-lease-time':
        return one('lease', seconds)
      case 'min-lease-time':
        return one('lease-min', seconds)
      case 'max-lease-time':
        return one('lease-max', seconds)
      case 'filename':
      case 'server-name': {
        const hex = bytesOf(value, 'text')
        return one(
          name === 'filename' ? 'file' : 'sname',
          typeof hex === 'string' ? textOf(hex) || null : hex,
        )
      }
      case 'next-server': {
        const found = value === '0.0.0.0' ? [] : this.site.addresses(value)
        return one('next-server', 'text' in found ? found : (found[0] ?? null))
      }
      case 'ignore-client-uids':
        return one('ignore-client-id', isOff ? null : 'true')
      case 'ping-check':
        return one('ping-check', isOff ? 'false' : null)
      case 'boot-unknown-clients':
        return permit(!isOff, 'unknown-clients', source)
      case 'use-host-decl-names':
        return [{ ...setting(DECLARED_NAMES, null, source), parts: isOff ? [] : ['option-12'] }]
      case 'site-option-space':
        return [
          {
            ...setting('other site-space', null, source),
            space: value.replace(/"/g, '').toLowerCase(),
          },
        ]
      case 'vendor-option-space':
        return [{ ...setting(43, null, source), space: value.toLowerCase() }]
    }
    const harm = features.get(name)
    if (harm !== undefined) return isOff ? [] : [lostSetting(harm, source)]
    if (!ABOUT_THE_SERVER.test(name)) return [lostSetting(harms.unknown, source)]
    this.site.ignored.add(name)
    return []
  }

  #option([written = '', ...rest]: readonly string[], source: Source): Setting[] {
    const name = written.toLowerCase().replace(/^dhcp\./, '')
    const text = rest.join(' ').toLowerCase()
    if (name === 'space' && /width [024]/.test(text)) this.#wideSpaces.add(text.replace(/ .*/, ''))
    if (name === 'space' || name.startsWith('dhcp6.')) return []
    const [, code, type] = /^code (\d+) = (.*)/.exec(text) ?? []
    if (type !== undefined) return this.#define(name, Number(code), type, source)
    const definition = this.#definitionOf(name)
    if (definition === null)
      return [lostSetting(name.startsWith('fqdn.') ? harms.dnsUpdates : harms.unknown, source)]
    const words = rest.filter(token => token !== ',')
    const spelling = { addresses: this.site.addresses, bytes: bytesOf }
    const value =
      rest[0] === '='
        ? bytesOf(rest.slice(1).join(' '), 'bytes')
        : encodeOption(definition.type, words, spelling)
    const [space = '', inner] = name.split('.')
    if (space === 'vendor' && inner) return [setting(125, clause('row-loss-unfit'), source)]
    if (inner)
      return [
        subOption(space, definition.code, this.#wideSpaces.has(space) ? UNREADABLE : value, source),
      ]
    if (definition.code === 61) return [lostSetting(CLIENT_ID, source)]
    if (definition.code === 55) {
      const added =
        typeof value === 'string'
          ? value
          : words
              .map(readHex)
              .filter(hex => typeof hex === 'string')
              .join('')
      const parts = [...Buffer.from(added, 'hex')].map(one => `option-${one}` as const)
      // A list that is not added to the client's replaces it.
      const name = text.includes('dhcp-parameter-request-list') ? source.statement : 'request-list'
      return [
        {
          ...lostSetting({ effect: clause('row-loss-forced'), parts }, source, name),
          isForced: true,
        },
      ]
    }
    return [
      { ...setting(definition.code, value || null, source), isForced: definition.code === 56 },
    ]
  }

  #define(name: string, code: number, written: string, source: Source): Setting[] {
    const [, space] = /^encapsulate (\S+)/.exec(written) ?? []
    const type = TYPE_WORDS.reduce((text, [words, ours]) => text.replace(words, ours), written)
    this.#definitions.set(name, { code, type: space === undefined ? type : 'bytes' })
    if (space === undefined) return []
    if (name.includes('.'))
      return [
        lostSetting(name.startsWith('vendor.') ? feature('option-125') : harms.unknown, source),
      ]
    return [{ ...setting(code, null, source), space }]
  }

  #definitionOf(name: string): OptionDefinition | null {
    const [, code] = /^(?:option|unknown)-(\d+)$/.exec(name) ?? []
    const numbered = code === undefined ? null : { code: Number(code), type: 'bytes' }
    return this.#definitions.get(name) ?? standardOption('dhcpd', name) ?? numbered
  }
}

/** `allow`, `deny` or `ignore` outside a pool. */
function permit(isAllowed: boolean, whom: string, source: Source): Setting[] {
  if (/^(?:client-updates|duplicates)$/.test(whom)) return []
  if (whom === 'booting' || whom === 'unknown-clients') {
    const when: Condition = whom === 'booting' || not(DECLARED)
    return [
      isAllowed ? setting(`deny ${whom}`, null, source) : restriction('deny', when, source, whom),
    ]
  }
  const isOurs = /bootp|leasequery/.test(whom) ? !isAllowed : isAllowed
  const harm = /bootp|leasequery|declines/.test(whom) ? harms.feature : harms.restriction
  return [isOurs ? setting(`other ${whom}`, null, source) : lostSetting(harm, source, whom)]
}
