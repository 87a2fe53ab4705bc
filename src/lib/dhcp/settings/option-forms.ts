// The forms of the settings that name DHCP options by their codes.

import { commaSeparated } from '../../comma-separated.js'
import { because, type Why } from '../../reasons/reason.js'
import {
  codeOfOption,
  isCode,
  NO_CODE,
  OWN_OPTIONS,
  TIMER_OPTIONS,
  whyNotCode,
} from '../options/option-codes.js'
import { optionText, type RawOption } from '../options/option-texts.js'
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

const OPTION_HEX = /^(?:[0-9a-f]{2}){0,1024}$/i

export function rawOptions(flag: SettingFlag): Form<readonly RawOption[]> {
  const optionOf = ([code, hex = '']: readonly string[]): RawOption => ({ code: Number(code), hex })
  return {
    shape: { list: 'option' },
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
    line: { label: 'options', text: all => all.map(optionText).join('; ') },
  }
}

function whyNotOption(
  all: readonly RawOption[],
  { code, hex }: RawOption,
  version: number,
): Why | null {
  if (version < SETTINGS_VERSION && [...OWN_OPTIONS, ...TIMER_OPTIONS].includes(code))
    return because('option-of-server')
  const reason = whyNotCode(code)
  if (reason !== null) return reason
  if (all.filter(other => other.code === code).length > 1) return 'is given twice'
  if (!OPTION_HEX.test(hex)) {
    const reason = because('option-bytes')
    return version < SETTINGS_VERSION ? reason : `${reason.text}, such as 05dc`
  }
  const isTime = hex.length === 8 && Number.parseInt(hex, 16) > 0
  return TIMER_OPTIONS.includes(code) && !isTime
    ? 'must be 1 second or more, in 4 bytes, such as 00000e10 for an hour'
    : null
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
