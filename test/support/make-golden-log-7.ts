// Makes test/fixtures/golden-log-7.jsonl, a recorded Raft log that tests replay to detect changes in behaviour. It
// begins at command version 8, with what that version did wrong, and goes on with version 9. Each "chapter" function
// appends the commands for one topic to the script.
import type { ApplyEntry } from '../../src/raft/index.js'
import { details } from './golden-chapters/details.js'
import { mergeThatThrew, workSetAside } from './golden-chapters/failures.js'
import { halfPrunedRevision } from './golden-chapters/half-pruned-revision.js'
import { identities } from './golden-chapters/identities.js'
import { imports, networkReshaping } from './golden-chapters/imports.js'
import { occupiedBlocks } from './golden-chapters/occupied-blocks.js'
import { claimedPermissions, derivedPermissions } from './golden-chapters/permissions.js'
import { regions } from './golden-chapters/regions.js'
import { misplaceAllocations, repairAllocations } from './golden-chapters/repair.js'
import { restoresAfterReshaping } from './golden-chapters/restores.js'
import { wholeLists } from './golden-chapters/whole-lists.js'
import { writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

function record(): readonly ApplyEntry[] {
  const script = new GoldenScript()
  script.begin()
  const users = identities(script)
  details(script)
  misplaceAllocations(script)
  mergeThatThrew(script)
  claimedPermissions(script, users)
  script.restart()
  // The first command of version 9.
  repairAllocations(script)
  restoresAfterReshaping(script)
  occupiedBlocks(script)
  wholeLists(script)
  script.restart()
  // Chapters of earlier logs, run again under this version's rules.
  regions(script, users)
  imports(script, users)
  networkReshaping(script)
  workSetAside(script, users)
  halfPrunedRevision(script)
  derivedPermissions(script, users)
  return script.entries
}

await writeGoldenFixture(7, record)
