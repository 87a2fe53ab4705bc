// The forms that the settings of a DHCP scope take: each with its check, and its texts in history, exports and flags.
import { commaSeparated } from '../comma-separated.js'
import type { Setting, SettingChecks, SettingFlag } from './setting.js'

/** Of servers, search domains, routes and options. */
export const DHCP_LIST_MAX = 32
export const DHCP_LEASE_SECONDS = { min: 120, max: 7 * 86_400 }

const UNIT_SECONDS = { d: 86_400, h: 3600, m: 60, s: 1 } as const
/** The server sets these itself, or from other settings. */
export const OWN_OPTIONS = [
  1, 3, 6, 15, 42, 50, 51, 52, 53, 54, 55, 57, 58, 59, 61, 81, 82, 119, 121,
]
const OPTION_HEX = /^(?:[0-9a-f]{2}){0,1024}$/i
/** The field `file` has 128 bytes, with a closing zero. */
const BOOT_FILE = /^[ -~]{1,127}$/

type Form<Value> = Omit<Setting<Value>, 'name' | 'description' | 'added'>
type Refuse = (sentence: string) => never
type Word = 'address' | 'dnsName'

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
  const { min, max } = DHCP_LEASE_SECONDS
  return {
    shape: 'integer',
    initial,
    check(seconds, field, { refuse }) {
      if (!Number.isInteger(seconds) || seconds < min || seconds > max)
        refuse(field, seconds, `must be from ${min} to ${max} seconds (2 minutes to 7 days)`)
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

type RawOption = { readonly code: number; readonly hex: string }

export function rawOptions(flag: SettingFlag): Form<readonly RawOption[]> {
  const optionOf = ([code, hex = '']: readonly string[]): RawOption => ({ code: Number(code), hex })
  return {
    shape: { list: { parts: { code: 'integer', hex: 'hex' } } },
    initial: [],
    check: (all, field, checks) =>
      bounded(all, field, checks).map(({ code, hex }) => {
        const reason = whyNotOption(all, code, hex)
        if (reason !== null) checks.refuse(field, code, reason)
        return { code, hex: hex.toLowerCase() }
      }),
    fields: {
      names: 'option_\\d+',
      write: all => Object.fromEntries(all.map(({ code, hex }) => [`option_${code}`, hex])),
      read: texts =>
        Object.entries(texts).map(([name, hex]) => optionOf([name.replace('option_', ''), hex])),
    },
    ...pairs(flag, { pattern: /^(\d+)=(.*)$/, usage: 'CODE=HEX', read: optionOf }),
  }
}

function whyNotOption(all: readonly RawOption[], code: number, hex: string): string | null {
  if (!Number.isInteger(code) || code < 1 || code > 254) return 'must be a code from 1 to 254'
  if (OWN_OPTIONS.includes(code))
    return "is set by the server, from the network's gateway or the scope's other settings"
  if (all.filter(other => other.code === code).length > 1) return 'is given twice'
  return OPTION_HEX.test(hex) ? null : 'must have up to 1,024 bytes, as pairs of hexadecimal digits'
}

const BOOT_PARTS = ['server', 'ipxe', 'bios', 'uefi', 'arm64'] as const
type BootPart = (typeof BOOT_PARTS)[number]
/** The file for each kind of client, and the address of the server that has them. */
type Boot = Readonly<Record<BootPart, string | null>>

export const NO_BOOT: Boot = byBootPart(() => null)

function byBootPart<Value>(read: (part: BootPart) => Value): Record<BootPart, Value> {
  return Object.fromEntries(BOOT_PARTS.map(part => [part, read(part)])) as Record<BootPart, Value>
}

export function bootFiles(helps: Record<BootPart, string>): Form<Boot | null> {
  const given = (boot: Boot | null) =>
    BOOT_PARTS.flatMap(part => (boot?.[part] ? [[part, boot[part]] as const] : []))
  const unlessEmpty = (boot: Boot) => (given(boot).length > 0 ? boot : null)
  return {
    shape: { maybe: { parts: byBootPart(() => ({ maybe: 'word' }) as const) } },
    initial: null,
    check: (boot, field, { address, refuse }) =>
      unlessEmpty(
        byBootPart(part => {
          const [text, name] = [(boot ?? NO_BOOT)[part], `${field}.${part}`]
          if (text === null) return null
          if (part === 'server') return address(name, text)
          if (BOOT_FILE.test(text)) return text
          return refuse(name, text, 'must be 1 to 127 printable ASCII characters')
        }),
      ),
    history: {
      write: boot => boot && Object.fromEntries(given(boot)),
      read: (shown: Partial<Boot> | null) => shown && { ...NO_BOOT, ...shown },
    },
    fields: {
      names: `boot_(?:${BOOT_PARTS.join('|')})`,
      write: boot => Object.fromEntries(given(boot).map(([part, text]) => [`boot_${part}`, text])),
      read: texts => unlessEmpty(byBootPart(part => texts[`boot_${part}`] || null)),
    },
    flags: Object.entries(helps).map(([part, help]) => ({
      usage: `--boot-${part} <${part === 'server' ? 'address' : 'file'}>`,
      help,
      part,
    })),
    line: {
      label: 'boot',
      text: boot =>
        given(boot)
          .map(pair => pair.join('='))
          .join(', '),
    },
  }
}

/** One flag, and a line that is named like it. */
function onTerminal<Value>(
  flag: SettingFlag,
  text: (value: Value) => string,
): Pick<Form<Value>, 'flags' | 'line'> {
  const label = flag.usage.replace(/^--| .*/g, '').replaceAll('-', ' ')
  return { flags: [flag], line: { label, text } }
}

/** Items of two parts: `A B` in history, and `A=B` on a terminal. */
function pairs<Item extends object>(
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

function listField<Item>(
  write: (item: Item) => string,
  read: (text: string) => Item,
): Form<readonly Item[]>['fields'] {
  return {
    write: (items, name) => (items.length > 0 ? { [name]: items.map(write).join(', ') } : {}),
    read: (texts, name) => (texts[name] ? texts[name].split(/\s*,\s*/).map(read) : []),
  }
}

function bounded<Item>(items: readonly Item[], field: string, { refuse }: SettingChecks): Item[] {
  if (items.length > DHCP_LIST_MAX)
    refuse(field, items.length, `must have at most ${DHCP_LIST_MAX} entries`)
  return items.slice(0, DHCP_LIST_MAX)
}
