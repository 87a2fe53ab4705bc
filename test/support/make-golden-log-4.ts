// Records test/fixtures/golden-log-4.jsonl, a log that later versions must replay with the same result. It covers
// command version 6: countries, regions, hosts, reserved CIDRs, webhooks, bulk tagging and per-user data. Each topic is
// a "chapter": a function that adds a fixed sequence of commands.
import type { ApplyEntry } from '../../src/raft/index.js'
import { identities } from './golden-chapters/identities.js'
import { personal } from './golden-chapters/personal.js'
import { regions } from './golden-chapters/regions.js'
import { reservedRanges } from './golden-chapters/reserved-ranges.js'
import { tagging, webhooks } from './golden-chapters/webhooks.js'
import { writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

const script = new GoldenScript()

function record(): readonly ApplyEntry[] {
  script.begin()
  const users = identities(script)
  regions(script, users)
  const last = script.entries.length
  script.retryEntry(last)
  script.restart()
  reservedRanges(script, users)
  script.restart()
  webhooks(script, users)
  tagging(script, users)
  script.restart()
  personal(script, users)
  return script.entries
}

await writeGoldenFixture(4, record)
