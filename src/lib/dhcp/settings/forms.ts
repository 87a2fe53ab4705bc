// The forms that the settings of a DHCP scope take: each with its check, and its texts in history, exports and flags.
import { isIPv4 } from 'node:net'
import { commaSeparated } from '../../comma-separated.js'
import type { Setting, SettingChecks, SettingFlag } from './setting.js'

/** Of servers, search domains, routes and options. */
export const DHCP_LIST_MAX = 32
export const DHCP_LEASE_SECONDS = { min: 120, max: 7 * 86_400 }
export const LONG_LEASE_SECONDS_MAX = 365 * 86_400
/** The command version that brought long leases, a router, options 58 and 59, and the settings of hosts. */
export const SETTINGS_VERSION = 17
/** As a `router`: clients are told of none. */
export const NO_ROUTER = 'none'

const UNIT_SECONDS = { d: 86_400, h: 3600, m: 60, s: 1 } as const

export type Form<Value> = Omit<Setting<Value>, 'name' | 'description' | 'added'>
export type Refuse = (sentence: string) => never
type Word = 'address' | 'dnsName' | 'domain' | 'place'

/** They are marked in their own entries of an export, and `--range` can also make them. */
export const ranges: Form<readonly number[]> = {
  shape: { list: 'range' },
  initial: [],
  check: ids => [...new Set(ids)],
  history: { write: ids => ids.map(String), read: (ids: string[]) => ids.map(Number) },
  fields: null,
  flags: [],
}

/** An export names it only if it differs from `initial`. */
export function onOrOff(
  initial: boolean,
  flag: SettingFlag,
  field: { readonly names?: string; readonly since?: number } = {},
): Form<boolean> {
  return {
    shape: 'flag',
    initial,
    fields: {
      ...field,
      write: (value, name) => (value === initial ? {} : { [field.names ?? name]: value }),
      read: (texts, name) =>
        texts[field.names ?? name] === String(!initial) ? !initial : undefined,
    },
    flags: [flag],
  }
}

export function leaseTime(initial: number, flag: SettingFlag): Form<number> {
  const { min } = DHCP_LEASE_SECONDS
  return {
    shape: 'integer',
    initial,
    check(seconds, field, { refuse, version }) {
      const max = version < SETTINGS_VERSION ? DHCP_LEASE_SECONDS.max : LONG_LEASE_SECONDS_MAX
      if (!Number.isInteger(seconds) || seconds < min || seconds > max)
        refuse(
          field,
          seconds,
          `must be from ${min} to ${max} seconds (2 minutes to ${max / UNIT_SECONDS.d} days)`,
        )
      return seconds
    },
    fields: {
      write: (seconds, name) => ({ [name]: seconds }),
      read: (texts, name) => (texts[name] ? Number(texts[name]) : undefined),
    },
    ...onTerminal({ ...flag, parse: parseSeconds }, leaseTimeText),
  }
}

/** In the largest unit that is exact, as `parseSeconds` reads it. */
export function leaseTimeText(seconds: number): string {
  const [unit, size] = Object.entries(UNIT_SECONDS).find(([, size]) => seconds % size === 0) ?? []
  return `${seconds / (size ?? 1)}${unit}`
}

export function parseSeconds(text: string, refuse: Refuse): number {
  const [, count, unit] =
    /^(\d+)([dhms])$/.exec(text) ?? refuse('A time like 30m, 12h or 7d is needed.')
  return Number(count) * UNIT_SECONDS[unit as keyof typeof UNIT_SECONDS]
}

export function oneOrNone(word: Word, flag: SettingFlag): Form<string | null> {
  return {
    shape: { maybe: 'word' },
    initial: null,
    check: (text, field, checks) => (text === null ? null : checks[word](field, text)),
    fields: {
      write: (text, name) => (text ? { [name]: text } : {}),
      read: (texts, name) => texts[name] || null,
    },
    ...onTerminal(flag, (text: string | null) => text ?? ''),
  }
}

/** An address, `NO_ROUTER`, or empty for the gateway. */
export function router(flag: SettingFlag): Form<string> {
  return {
    shape: 'blank',
    initial: '',
    check: (text, field, { refuse }) =>
      text === '' || text === NO_ROUTER || isIPv4(text)
        ? text
        : refuse(field, text, `must be an IPv4 address, or ${NO_ROUTER}`),
    fields: {
      write: (text, name) => (text ? { [name]: text } : {}),
      read: (texts, name) => texts[name] || undefined,
    },
    ...onTerminal(flag, (text: string | null) => text ?? ''),
  }
}

export function several(word: Word, flag: SettingFlag): Form<readonly string[]> {
  return {
    shape: { list: 'word' },
    initial: [],
    check: (texts, field, checks) =>
      bounded(texts, field, checks).map(text => checks[word](field, text)),
    fields: listField<string>(String, String),
    ...onTerminal<readonly string[]>({ ...flag, parse: commaSeparated }, texts => texts.join()),
  }
}

type Route = { readonly cidr: string; readonly via: string }

export function routes(flag: SettingFlag): Form<readonly Route[]> {
  const routeOf = ([cidr = '', via = '']: readonly string[]): Route => ({ cidr, via })
  return {
    shape: { list: { parts: { cidr: 'word', via: 'word' } } },
    initial: [],
    check: (all, field, checks) =>
      bounded(all, field, checks).map(({ cidr, via }) => ({
        cidr: checks.cidr(field, cidr),
        via: checks.address(field, via),
      })),
    fields: listField<Route>(
      ({ cidr, via }) => `${cidr} via ${via}`,
      text => routeOf(text.split(' via ')),
    ),
    ...pairs(flag, { pattern: /^(.+)=(.+)$/, usage: 'CIDR=ROUTER', read: routeOf }),
  }
}

/** One flag, and a line that is named like it. */
export function onTerminal<Value>(
  flag: SettingFlag,
  text: (value: Value) => string,
): Pick<Form<Value>, 'flags' | 'line'> {
  const label = flag.usage.replace(/^--| .*/g, '').replaceAll('-', ' ')
  return { flags: [flag], line: { label, text } }
}

/** Items of two parts: `A B` in history, and `A=B` on a terminal. */
export function pairs<Item extends object>(
  flag: SettingFlag,
  { pattern, usage, read }: { pattern: RegExp; usage: string; read: (pair: string[]) => Item },
): Pick<Form<readonly Item[]>, 'history' | 'flags' | 'line'> {
  const joined = (items: readonly Item[], by: string) =>
    items.map(item => Object.values(item).join(by))
  const parse = (text: string, refuse: Refuse) =>
    commaSeparated(text).map(pair =>
      read(pattern.exec(pair)?.slice(1) ?? refuse(`Each must be ${usage}.`)),
    )
  return {
    history: {
      write: items => joined(items, ' '),
      read: (shown: string[]) => shown.map(pair => read(pair.split(' '))),
    },
    ...onTerminal<readonly Item[]>({ ...flag, parse }, items => joined(items, '=').join()),
  }
}

export function listField<Item>(
  write: (item: Item) => string,
  read: (text: string) => Item,
): Form<readonly Item[]>['fields'] {
  return {
    write: (items, name) => (items.length > 0 ? { [name]: items.map(write).join(', ') } : {}),
    read: (texts, name) => (texts[name] ? texts[name].split(/\s*,\s*/).map(read) : []),
  }
}

export function bounded<Item>(
  items: readonly Item[],
  field: string,
  { refuse }: SettingChecks,
): Item[] {
  if (items.length > DHCP_LIST_MAX)
    refuse(field, items.length, `must have at most ${DHCP_LIST_MAX} entries`)
  return items.slice(0, DHCP_LIST_MAX)
}
