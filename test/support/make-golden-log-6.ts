// Makes test/fixtures/golden-log-6.jsonl, a recorded Raft log that tests replay to detect changes in behaviour. This
// one covers the details (title, tags, custom fields) of VRFs, tags, numbers and number pools. Each "chapter" function
// appends the commands for one topic to the script.
// Command version 8 is released, so its entries are final.
import type { ApplyEntry } from '../../src/raft/index.js'
import { details } from './golden-chapters/details.js'
import { identities } from './golden-chapters/identities.js'
import {
  importedPrefixes,
  imports,
  namedNumbers,
  networkReshaping,
} from './golden-chapters/imports.js'
import { regions } from './golden-chapters/regions.js'
import { version7Options } from './golden-chapters/version-7-options.js'
import { tagging, webhooks } from './golden-chapters/webhooks.js'
import { writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

function record(): readonly ApplyEntry[] {
  const script = new GoldenScript()
  script.begin()
  const users = identities(script)
  details(script)
  script.restart()
  // Chapters of earlier logs, run again under this version's rules.
  version7Options(script, users)
  regions(script, users)
  webhooks(script, users)
  tagging(script, users)
  script.restart()
  imports(script, users)
  networkReshaping(script)
  namedNumbers(script)
  importedPrefixes(script)
  return script.entries
}

await writeGoldenFixture(6, record)
