// Commands for import sources. A run that has changes is an import, and uses the commands of imports.
import { command } from '../../declarations/command.js'
import { SOURCE_VERSION } from '../../declarations/command-versions.js'
import { text } from '../../declarations/field.js'
import { part } from '../../declarations/record.js'
import { SourceRun } from './entities.js'

export const sourceCommands = {
  /** Records a run without changes, and creates the source if this is its first run. */
  'source.record-run': command(330, SOURCE_VERSION, 'update', { run: part(SourceRun) }),
  /** Deletes the source. Its entries stay, and belong to no source. */
  'source.forget': command(331, SOURCE_VERSION, 'update', { name: text }),
}
