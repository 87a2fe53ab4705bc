// The forms of the settings that name DHCP options by their codes.
import { commaSeparated } from '../comma-separated.js'
import { usualOption } from '../dhcp-options/option-table.js'
import {
  bounded,
  type Form,
  listField,
  onTerminal,
  pairs,
  type Refuse,
  SETTINGS_VERSION,
} from './forms.js'
import type { SettingFlag } from './setting.js'

/** The options that have a setting of their own: its name in the API, and its flag. */
const settingOfOption: { readonly [code: number]: string } = {
  3: 'router (--router)',
  6: 'dns_servers (--dns)',
  15: 'domain (--domain)',
  42: 'ntp_servers (--ntp)',
  51: 'lease_time (--lease-time)',
  119: 'search (--search)',
  121: 'routes (--routes)',
}
/** The server sets these itself, or from other settings. */
export const OWN_OPTIONS = [
  1,
  50,
  52,
  53,
  54,
  55,
  57,
  61,
  81,
  82,
  ...Object.keys(settingOfOption).map(Number),
]
const TIMERS = [58, 59]
const OPTION_HEX = /^(?:[0-9a-f]{2}){0,1024}$/i
const NO_CODE = 'must be a code from 1 to 254'

const isCode = (code: number): boolean => Number.isInteger(code) && code >= 1 && code <= 254

export type RawOption = { readonly code: number; readonly hex: string }

export function rawOptions(flag: SettingFlag): Form<readonly RawOption[]> {
  const optionOf = ([code, hex = '']: readonly string[]): RawOption => ({ code: Number(code), hex })
  return {
    shape: { list: { parts: { code: 'integer', hex: 'hex' } } },
    initial: [],
    check: (all, field, checks) =>
      bounded(all, field, checks).map(({ code, hex }) => {
        const reason = whyNotOption(all, { code, hex }, checks.version)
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

/** @returns null if an option with this code may be set */
export function whyNotCode(code: number): string | null {
  if (!isCode(code)) return NO_CODE
  if (code in settingOfOption) return `has a setting of its own: use ${settingOfOption[code]}`
  return OWN_OPTIONS.includes(code) ? 'is set by the server or the client itself' : null
}

function whyNotOption(
  all: readonly RawOption[],
  { code, hex }: RawOption,
  version: number,
): string | null {
  if (version < SETTINGS_VERSION && [...OWN_OPTIONS, ...TIMERS].includes(code))
    return "is set by the server, from the network's gateway or the scope's other settings"
  const reason = whyNotCode(code)
  if (reason !== null) return reason
  if (all.filter(other => other.code === code).length > 1) return 'is given twice'
  if (!OPTION_HEX.test(hex)) return 'must have up to 1,024 bytes, as pairs of hexadecimal digits'
  const isTime = hex.length === 8 && Number.parseInt(hex, 16) > 0
  return TIMERS.includes(code) && !isTime
    ? 'must be 1 second or more, in 4 bytes, such as 00000e10 for an hour'
    : null
}

/** @param word a code or a usual name */
export function codeOfOption(word: string): number | null {
  return /^\d{1,9}$/.test(word) ? Number(word) : (usualOption(word)?.code ?? null)
}

export function optionCodes(flag: SettingFlag): Form<readonly number[]> {
  const parse = (text: string, refuse: Refuse) =>
    commaSeparated(text).map(
      word =>
        codeOfOption(word) ?? refuse(`No option is named ${word}. Give its code, such as 252.`),
    )
  return {
    shape: { list: 'code' },
    initial: [],
    check(codes, field, checks) {
      for (const code of codes) if (!isCode(code)) checks.refuse(field, code, NO_CODE)
      return bounded([...new Set(codes)], field, checks).sort((a, b) => a - b)
    },
    history: { write: codes => codes.map(String), read: (codes: string[]) => codes.map(Number) },
    fields: listField<number>(String, word => codeOfOption(word) ?? 0),
    ...onTerminal<readonly number[]>({ ...flag, parse }, codes => codes.join()),
  }
}
