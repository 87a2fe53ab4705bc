// The rule of each command. The rules check the grants themselves, once they have found the affected objects.
import type { Feature } from '../../core/feature.js'
import { deletionCommands } from './commands.js'
import { deleteWithContents } from './deleting.js'
import { undoDeletion } from './restoring.js'

export const deletion: Feature<typeof deletionCommands> = {
  commands: deletionCommands,
  rules: {
    'site.delete': [deleteWithContents, 'manage', () => []],
    'network.delete-with-contents': [deleteWithContents, 'manage', () => []],
    'deletion.undo': [undoDeletion, 'manage', () => []],
  },
}
