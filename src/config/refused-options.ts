// Finds what an earlier release would refuse in a configuration.
import { RELEASES } from '../lib/index.js'
import { type ConfigSources, loadGivenOptions } from './load.js'
import { environmentName, type OptionKey, type OptionSpec, optionTable } from './option-table.js'

export type RefusedOption = {
  readonly key: string
  /** The file or the variable that sets it. */
  readonly source: string
  readonly reason: string
}

/** No release looks at a variable that it does not know, so an unknown option counts only in the file. @throws ConfigError */
export function optionsRefusedBy(version: string, sources: ConfigSources): RefusedOption[] {
  const inFile = loadGivenOptions({ ...sources, environment: {} })
  const given = loadGivenOptions(sources)
  const file = sources.file ?? ''
  const isAtOrBefore = (release: string | undefined): boolean =>
    placeOf(version) <= placeOf(release)
  return optionTable.flatMap(({ key, unknownTo, stricterIn }: OptionSpec): RefusedOption[] => {
    if (isAtOrBefore(unknownTo))
      return key in inFile ? [{ key, source: file, reason: 'it does not know this option' }] : []
    const value = given[key as OptionKey]
    if (value === undefined || !isAtOrBefore(stricterIn?.release)) return []
    const reason = stricterIn?.objection(value as never) ?? null
    const variable = environmentName(key)
    const source = sources.environment[variable] === undefined ? file : variable
    return reason === null ? [] : [{ key, source, reason }]
  })
}

/** -1 for no release. */
function placeOf(version: string | undefined): number {
  return RELEASES.findLastIndex(release => release.version === version)
}
