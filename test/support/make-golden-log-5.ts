// Records test/fixtures/golden-log-5.jsonl, a fixed log that tests replay. It covers clock corrections, encrypted
// secrets, and the options that command version 7 added to older commands. Each "chapter" adds one topic's commands.
import type { ApplyEntry } from '../../src/raft/index.js'
import { clock } from './golden-chapters/clock.js'
import { identities } from './golden-chapters/identities.js'
import { imports, namedNumbers, networkReshaping } from './golden-chapters/imports.js'
import { personal } from './golden-chapters/personal.js'
import { regions } from './golden-chapters/regions.js'
import { reservedRanges } from './golden-chapters/reserved-ranges.js'
import { version7Options } from './golden-chapters/version-7-options.js'
import { tagging, webhooks } from './golden-chapters/webhooks.js'
import { writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

function record(): readonly ApplyEntry[] {
  const script = new GoldenScript()
  script.begin()
  const users = identities(script)
  version7Options(script, users)
  script.restart()
  clock(script, users)
  script.restart()
  // Chapters of earlier logs, run again under this version's rules.
  regions(script, users)
  reservedRanges(script, users)
  webhooks(script, users)
  tagging(script, users)
  script.restart()
  personal(script, users)
  imports(script, users)
  networkReshaping(script)
  namedNumbers(script)
  return script.entries
}

await writeGoldenFixture(5, record)
