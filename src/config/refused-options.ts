// Finds what the previous release would refuse in a configuration.
import { type ConfigSources, loadGivenOptions } from './load.js'
import { environmentName, type OptionKey, type OptionSpec, optionTable } from './option-table.js'

export type RefusedOption = {
  readonly key: string
  /** The file or the variable that sets it. */
  readonly source: string
  readonly reason: string
}

/** No release looks at a variable that it does not know, so an unknown option counts only in the file. @throws ConfigError */
export function optionsRefusedByPreviousRelease(
  sources: ConfigSources,
  options: readonly OptionSpec[] = optionTable,
): RefusedOption[] {
  const inFile = loadGivenOptions({ ...sources, environment: {} })
  const given = loadGivenOptions(sources)
  const file = sources.file ?? ''
  return options.flatMap(({ key, isNew, previousObjection }): RefusedOption[] => {
    if (isNew)
      return key in inFile ? [{ key, source: file, reason: 'it does not know this option' }] : []
    const value = given[key as OptionKey]
    if (value === undefined) return []
    const reason = previousObjection?.(value as never) ?? null
    const variable = environmentName(key)
    const source = sources.environment[variable] === undefined ? file : variable
    return reason === null ? [] : [{ key, source, reason }]
  })
}
