// The flags of `ipam dhcp set`, and what they change in a scope.
import { type Command, Option } from 'commander'
import type { Api } from '../../client/index.js'
import { type ScopeSetting, scopeSettings } from '../../lib/index.js'
import { gatheredList, refuseArgument } from '../parse.js'

type ByName = { readonly [name: string]: unknown }
export type SettingOptions = ByName & {
  readonly range?: readonly string[]
  readonly takeOver?: true
}

export function withSettings(command: Command): Command {
  command.option(
    '--range <ranges>',
    'names, ids, or such as 10.0.0.100-199, which is made if new, or widens the range in it',
    gatheredList,
  )
  for (const { usage, help, parse } of scopeSettings.flatMap(({ flags }) => flags)) {
    const option = new Option(usage, help)
    command.addOption(parse ? option.argParser(text => parse(text, refuseArgument)) : option)
    if (option.isBoolean()) command.option(usage.replace('--', '--no-'))
  }
  return command
    .option('--take-over', 'take over the imported scopes and leases, and list what is left behind')
    .addHelpText(
      'after',
      "\nOnly what is given changes. A list has commas, and replaces the old one. An empty value removes what was there: --ntp ''",
    )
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
  return Object.fromEntries(settings)
}

function valueToSend(setting: ScopeSetting, scope: ByName | null, flags: SettingOptions): unknown {
  let value = scope?.[setting.name]
  for (const { usage, part } of setting.flags) {
    const given = flags[new Option(usage).attributeName()]
    if (given === undefined) continue
    const sent = given === '' ? null : given
    value = part === undefined ? sent : { ...(value as object), [part]: sent }
  }
  return value
}

/** Texts by their labels. An older server lacks some settings. */
export function settingLines(scope: ByName): { readonly [label: string]: string } {
  const lines = scopeSettings.flatMap(({ name, line }) =>
    line && scope[name] !== undefined ? [[line.label, line.text(scope[name])]] : [],
  )
  return Object.fromEntries(lines)
}
