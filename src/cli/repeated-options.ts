// Commander keeps only the last value of a repeated option. This makes sure that none is lost without a word.
import type { Command } from 'commander'
import { type ProcessIo, SHARED_GROUP } from './context.js'
import { UsageError } from './errors.js'

/**
 * Refuses a second value for each option that the command has by now. The options of every command only warn, since an
 * alias may set them for the command line to override.
 * @param repeatable the long flags of the options that gather their values
 */
export function guardRepeats(
  command: Command,
  repeatable: readonly string[],
  { stderr }: ProcessIo,
): void {
  for (const option of command.options) {
    const { long = '' } = option
    if (long === '--server' || repeatable.includes(long)) continue
    const values = new Set<string | undefined>()
    command.on(`option:${option.name()}`, (value?: string) => {
      if (values.add(value).size === 1) return
      if (option.helpGroupHeading !== SHARED_GROUP)
        throw new UsageError(`${long} may be given only once`)
      stderr(`warning: ${long} is given more than once; the last one counts\n`)
    })
  }
}
