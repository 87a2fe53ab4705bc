// Makes test/fixtures/golden-log-8.jsonl, a recorded Raft log that tests replay to detect changes in behaviour. It
// covers command version 10. Each "chapter" function appends the commands for one topic to the script.
import type { ApplyEntry } from '../../src/raft/index.js'
import { details } from './golden-chapters/details.js'
import { identities } from './golden-chapters/identities.js'
import { imports, networkReshaping } from './golden-chapters/imports.js'
import { occupiedBlocks } from './golden-chapters/occupied-blocks.js'
import { networkFields, outsideNetworks, ranges } from './golden-chapters/ranges.js'
import { regions } from './golden-chapters/regions.js'
import { restoresAfterReshaping } from './golden-chapters/restores.js'
import { wholeLists } from './golden-chapters/whole-lists.js'
import { writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

function record(): readonly ApplyEntry[] {
  const script = new GoldenScript()
  script.begin()
  const users = identities(script)
  // It has the first command of version 10.
  ranges(script)
  outsideNetworks(script)
  networkFields(script)
  // Chapters of earlier logs, run again under this version's rules.
  details(script)
  restoresAfterReshaping(script)
  occupiedBlocks(script)
  wholeLists(script)
  script.restart()
  regions(script, users)
  imports(script, users)
  networkReshaping(script)
  return script.entries
}

await writeGoldenFixture(8, record)
