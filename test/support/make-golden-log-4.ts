// Makes test/fixtures/golden-log-4.jsonl, once: countries, regions, hosts, reserved CIDRs, webhooks, bulk tagging and
// per-user data (command version 6), from scripted chapters without randomness.
// Run: node --import tsx test/support/make-golden-log-4.ts
import type { ApplyEntry } from '../../src/raft/index.js'
import { identities } from './golden-chapters/identities.js'
import { personal } from './golden-chapters/personal.js'
import { regions } from './golden-chapters/regions.js'
import { reservedRanges } from './golden-chapters/reserved-ranges.js'
import { tagging, webhooks } from './golden-chapters/webhooks.js'
import { keepGoldenLog } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

const script = new GoldenScript()

function record(): readonly ApplyEntry[] {
  script.begin()
  const cast = identities(script)
  regions(script, cast)
  const last = script.entries.length
  script.retryEntry(last)
  script.restart()
  reservedRanges(script, cast)
  script.restart()
  webhooks(script, cast)
  tagging(script, cast)
  script.restart()
  personal(script, cast)
  return script.entries
}

await keepGoldenLog(4, record)
