// The rule of each command, and what a grant must allow for it.

import { anywhere } from '../../core/access/command-scopes.js'
import type { Feature } from '../../core/feature.js'
import { importCommands } from './commands.js'
import { advanceImport } from './import-advance.js'
import { applyImport, createImport, deleteImport, fillImport, undoImport } from './imports.js'

export const imports: Feature<typeof importCommands> = {
  commands: importCommands,
  rules: {
    'import.create': [createImport, ...anywhere('manage')],
    'import.fill': [fillImport, ...anywhere('manage')],
    'import.apply': [applyImport, ...anywhere('manage')],
    'import.undo': [undoImport, ...anywhere('manage')],
    'import.delete': [deleteImport, ...anywhere('manage')],
    'import.advance': [advanceImport],
  },
}
