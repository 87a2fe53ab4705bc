// The rule of each command, and what a grant must allow for it.

import { decideExpire } from '../rules/expiry.js'
import type { Feature } from '../rules/feature.js'
import { decidePrune } from '../rules/prune.js'
import { sealSecret } from '../rules/sealing.js'
import { decideSweep } from '../rules/sweep.js'
import { sealingCommands, upkeepCommands } from './commands.js'

export const upkeep: Feature<typeof upkeepCommands & typeof sealingCommands> = {
  commands: { ...upkeepCommands, ...sealingCommands },
  rules: {
    expire: [decideExpire],
    // Releases the claims of deleted pools, a batch at a time.
    sweep: [decideSweep],
    prune: [decidePrune],
    'secret.seal': [sealSecret],
  },
}
