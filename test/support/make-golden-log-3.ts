// Makes test/fixtures/golden-log-3.jsonl, a recorded log that tests replay. It is recorded once, from deterministic
// scripts ("chapters"): members (command versions 1 and 2); users, tags and settings (version 4); subnets, allocation
// details, reservations and alerts (version 5).
import type { ApplyEntry } from '../../src/raft/index.js'
import { alerts } from './golden-chapters/alerts.js'
import { allocations } from './golden-chapters/allocations.js'
import { catalogue } from './golden-chapters/catalogue.js'
import { identities } from './golden-chapters/identities.js'
import { members } from './golden-chapters/members.js'
import { reservations } from './golden-chapters/reservations.js'
import { subnets } from './golden-chapters/subnets.js'
import { writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

const script = new GoldenScript()

function record(): readonly ApplyEntry[] {
  script.begin()
  members(script)
  const users = identities(script)
  catalogue(script, users)
  subnets(script, users)
  const retriedIndex = script.entries.length
  script.retryEntry(retriedIndex)
  script.restart()
  allocations(script, users)
  // The same retry again, after the sending node has restarted and sent other commands.
  script.retryEntry(retriedIndex)
  reservations(script, users)
  script.restart()
  alerts(script, users)
  return script.entries
}

await writeGoldenFixture(3, record)
