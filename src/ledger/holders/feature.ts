// The rule of each command, and what a grant must allow for it.

import { anywhere } from '../access/command-scopes.js'
import type { Feature } from '../rules/feature.js'
import { keepHolders, releaseHolder } from '../rules/holder-release.js'
import { holderCommands } from './commands.js'

export const holders: Feature<typeof holderCommands> = {
  commands: holderCommands,
  rules: {
    'holder.release': [releaseHolder, ...anywhere('allocate')],
    'holder.keep': [keepHolders, ...anywhere('allocate')],
  },
}
