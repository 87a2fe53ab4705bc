// Commander keeps only the last value of a repeated option. This makes sure that none is lost without a word.
import type { Command } from 'commander'
import type { ProcessIo } from './context.js'

/**
 * Warns of a second value for each option that the command has by now. It is not refused, since an alias or script may
 * set a value for its caller to override.
 * @param repeatable the long flags of the options that gather their values
 */
export function warnOfRepeats(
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
      stderr(`warning: ${long} is given more than once; the last one counts\n`)
    })
  }
}
