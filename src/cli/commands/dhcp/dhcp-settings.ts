// The flags of `ipam dhcp set` and `host`, and what they change in a scope or a static address.

import { type Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import {
  hostSettings,
  type RawOption,
  type ScopeSetting,
  scopeSettings,
} from '../../../lib/index.js'
import { UsageError } from '../../errors.js'
import { formatCell } from '../../output/output.js'
import { gatheredList, refuseArgument } from '../../parse.js'
import { changedOptions, type OptionChange, optionFlag } from './dhcp-option.js'

type ByName = { readonly [name: string]: unknown }
export type SettingOptions = ByName & {
  readonly range?: readonly string[]
  readonly takeOver?: true
}

/** For a host's list or domain: the scope's is not sent either. */
const NONE = 'none'
const mayBeNone = ({ key }: ScopeSetting) =>
  ['dnsServers', 'domain', 'ntpServers', 'search', 'routes'].includes(key)

export function withSettings(command: Command): Command {
  command.option(
    '--range <ranges>',
    'ranges to lease from: names, ids, or addresses such as 10.0.0.100-199, which create a range or widen the range that they contain',
    gatheredList,
  )
  return withFlags(command, scopeSettings, () => false)
    .option(
      '--take-over',
      'cut over from the old DHCP server: serve the imported scopes and leases, and list what was not imported',
    )
    .addHelpText(
      'after',
      "\nOnly the settings that you specify change. Lists are comma-separated and replace the previous list. An empty value clears a setting: --ntp ''",
    )
}

export function withHostSettingFlags(command: Command): Command {
  return withFlags(
    command,
    hostSettings,
    (text, setting) => text === '' || (text === NONE && mayBeNone(setting)),
  ).addHelpText(
    'after',
    `\nOnly the settings that you specify change. An empty value restores the scope's setting: --dns ''. To send no value: --dns ${NONE}`,
  )
}

/** @param isKeyword whether a text is kept as it is */
function withFlags(
  command: Command,
  settings: readonly ScopeSetting[],
  isKeyword: (text: string, setting: ScopeSetting) => boolean,
): Command {
  for (const setting of settings) {
    if (setting.key === 'options') command.addOption(optionFlag())
    for (const { usage, help, parse } of setting.flags) {
      const option = new Option(usage, help)
      if (parse)
        option.argParser(text => (isKeyword(text, setting) ? text : parse(text, refuseArgument)))
      command.addOption(option)
      if (option.isBoolean()) command.option(usage.replace('--', '--no-'))
    }
  }
  return command
}

/** Only the settings that the flags name. @param host its settings as the API shows them */
export function changedHostSettings(host: ByName, flags: ByName): ByName {
  const named = hostSettings.filter(setting => valueToSend(setting, null, flags) !== undefined)
  return Object.fromEntries(
    named.map(setting => {
      const value = valueToSend(setting, host, flags)
      return [setting.name, value === NONE && mayBeNone(setting) ? (setting.initial ?? '') : value]
    }),
  )
}

/**
 * What to send for the words of `--unset`, which are the names of the flags, or `all`.
 * @param others the words that the caller deals with @throws UsageError
 */
export function settingsToUnset(words: readonly string[], others: readonly string[]): ByName {
  const names = new Map(
    hostSettings.map(({ name, flags: [flag, ...more] }) => [
      flag && more.length === 0 ? flag.usage.replace(/^--| .*/g, '') : name,
      name,
    ]),
  )
  const known = ['all', ...names.keys(), ...others]
  const unknown = words.find(word => !known.includes(word))
  if (unknown !== undefined)
    throw new UsageError(
      `--unset knows no ${formatCell(unknown)}; choose from: ${known.join(', ')}`,
    )
  const chosen = [...names].filter(([word]) => words.includes(word) || words.includes('all'))
  return Object.fromEntries(chosen.map(([, name]) => [name, null]))
}

/** The scope's settings with the flags applied, but for `--range` and `--take-over`. */
export function changedSettings(scope: ByName | null, flags: SettingOptions): Api.DhcpSettings {
  const entries = scopeSettings.map(setting => [setting.name, valueToSend(setting, scope, flags)])
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}

/** The imported settings that have parts, so that a flag for one part does not drop the others. */
export function importedParts(fields: ByName): ByName {
  const settings = scopeSettings.flatMap(({ name, flags }) => {
    const parts = flags.flatMap(({ part }) => {
      const value = part && fields[`dhcp_${name}_${part}`]
      return value ? [[part, String(value)]] : []
    })
    return parts.length === 0 ? [] : [[name, Object.fromEntries(parts)]]
  })
  const options = Object.entries(fields).flatMap(([name, hex]) => {
    const [, code] = /^dhcp_option_(\d+)$/.exec(name) ?? []
    return code === undefined ? [] : { code: Number(code), hex: String(hex ?? '') }
  })
  return { ...Object.fromEntries(settings), ...(options.length > 0 && { options }) }
}

function valueToSend(setting: ScopeSetting, scope: ByName | null, flags: ByName): unknown {
  let value = scope?.[setting.name]
  for (const { usage, part } of setting.flags) {
    const given = flags[new Option(usage).attributeName()]
    if (given === undefined) continue
    const sent = given === '' ? null : given
    value = part === undefined ? sent : { ...(value as object), [part]: sent }
  }
  if (setting.key !== 'options' || flags.option === undefined) return value
  return changedOptions((value ?? []) as RawOption[], flags.option as OptionChange[])
}

/** Texts by their labels. */
export function settingLines(scope: ByName): { readonly [label: string]: string } {
  const lines = scopeSettings.flatMap(({ name, line }) =>
    line && scope[name] !== undefined ? [[line.label, line.text(scope[name])]] : [],
  )
  return Object.fromEntries(lines)
}

/** Only of the settings that the host has. */
export function hostSettingLines(host: ByName): { readonly [label: string]: string } {
  const lines = hostSettings.flatMap(({ name, line }) =>
    line && host[name] != null ? [[line.label, line.text(host[name]) || 'not sent']] : [],
  )
  return Object.fromEntries(lines)
}
