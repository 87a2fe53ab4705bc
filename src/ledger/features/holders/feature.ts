// The rule of each command, and what a grant must allow for it.

import { anywhere } from '../../core/access/command-scopes.js'
import type { Feature } from '../../core/feature.js'
import { holderCommands } from './commands.js'
import { keepHolders, releaseHolder } from './holder-release.js'

export const holders: Feature<typeof holderCommands> = {
  commands: holderCommands,
  rules: {
    'holder.release': [releaseHolder, ...anywhere('allocate')],
    'holder.keep': [keepHolders, ...anywhere('allocate')],
  },
}
