// Which DHCP options a user may set.
import { because, type Why } from '../../reasons/reason.js'
import { usualOption } from './option-table.js'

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
/** When a client renews, and when it asks all servers. */
export const TIMER_OPTIONS = [58, 59]
export const NO_CODE = because('option-code')

export const isCode = (code: number): boolean => Number.isInteger(code) && code >= 1 && code <= 254

/** @returns null if an option with this code may be set */
export function whyNotCode(code: number): Why | null {
  if (!isCode(code)) return NO_CODE
  if (code in settingOfOption) return `has a setting of its own: use ${settingOfOption[code]}`
  return OWN_OPTIONS.includes(code) ? 'is set by the server or the client itself' : null
}

/** @param word a code or a usual name */
export function codeOfOption(word: string): number | null {
  return /^\d{1,9}$/.test(word) ? Number(word) : (usualOption(word)?.code ?? null)
}
