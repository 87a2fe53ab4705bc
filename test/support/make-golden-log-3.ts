// Makes test/fixtures/golden-log-3.jsonl, once, from scripted chapters without randomness: members (command versions 1
// and 2), users, tags and settings (4), subnets, allocation details, reservations and alerts (5).
// Run: node --import tsx test/support/make-golden-log-3.ts
import type { ApplyEntry } from '../../src/raft/index.js'
import { alerts } from './golden-chapters/alerts.js'
import { allocations } from './golden-chapters/allocations.js'
import { catalogue } from './golden-chapters/catalogue.js'
import { identities } from './golden-chapters/identities.js'
import { members } from './golden-chapters/members.js'
import { reservations } from './golden-chapters/reservations.js'
import { subnets } from './golden-chapters/subnets.js'
import { keepGoldenLog } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

const script = new GoldenScript()

function record(): readonly ApplyEntry[] {
  script.begin()
  members(script)
  const cast = identities(script)
  catalogue(script, cast)
  subnets(script, cast)
  const last = script.entries.length
  script.retryEntry(last)
  script.restart()
  allocations(script, cast)
  // The same retry again, after the sending node has restarted and sent other commands.
  script.retryEntry(last)
  reservations(script, cast)
  script.restart()
  alerts(script, cast)
  return script.entries
}

await keepGoldenLog(3, record)
