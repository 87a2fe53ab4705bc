// Measures the state machine's CPU time for allocating a route target behind those of 10,000 VRFs.
// npm run bench -- route-targets
import { type Command, VRFS_MAX } from '../../src/ledger/index.js'
import { number, numberPool } from '../ledger/world.js'
import { type Case, compareInTurns } from './apply-turns.js'

/** With the default VRF, this is the limit. */
const VRFS = VRFS_MAX - 1

/** @param step the distance between the VRFs' targets, or 0 for none. If it is 2, allocated targets lie between them. */
function caseOf(name: string, step: 0 | 1 | 2): Case {
  return {
    name,
    setUp: setUp(step),
    isRight: (reads, count) => reads.nextNumber(1) === step * VRFS + count,
  }
}

function* setUp(step: number): Generator<Command> {
  yield numberPool('targets', { rangeEnd: 1_000_000 })
  for (let n = 0; step > 0 && n < VRFS; n++) {
    const customFields = {
      import_targets: `65000:${n * step}`,
      export_targets: `65000:${n * step}`,
    }
    yield {
      type: 'vrf.create',
      name: `customer-${n}`,
      description: null,
      details: { customFields },
    }
    if (step === 2) yield number('targets')
  }
}

await compareInTurns(
  [
    caseOf('no VRFs', 0),
    caseOf('behind consecutive targets', 1),
    caseOf('behind alternating targets', 2),
  ],
  { search: reads => reads.nextNumber(1), commandOf: () => number('targets') },
)
