// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { sealingCommands, upkeepCommands } from './commands.js'
import { decideExpire } from './expiry.js'
import { decidePrune } from './prune.js'
import { sealSecret } from './sealing.js'
import { decideSweep } from './sweep.js'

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
