// Measures the state machine's CPU time for an allocation behind 10,000 referenced addresses.
// npm run bench -- references
// IPAM_OLDER_STORE=…/dist/src/store/index.js compares a plain allocation with that of another build instead.
import { type Command, formatAddress } from '../../src/ledger/index.js'
import { allocate, network } from '../ledger/world.js'
import { record, zone } from '../ledger/zone-commands.js'
import { type Case, compareInTurns } from './apply-turns.js'

const REFERENCES = 10_000
const FIRST_ADDRESS = 0x0a000001

/** @param step the distance between the referenced addresses, or 0 for none. If it is 2, allocations lie between them. */
function caseOf(name: string, step: 0 | 1 | 2): Case {
  return {
    name,
    setUp: setUp(step),
    isRight: (reads, count) =>
      reads.statistics(1)?.firstAvailable === BigInt(FIRST_ADDRESS + step * REFERENCES + count),
  }
}

function* setUp(step: number): Generator<Command> {
  const ipAt = (offset: number): string => formatAddress(4, BigInt(FIRST_ADDRESS + offset))
  yield network('10.0.0.0/12')
  if (step === 0) return
  yield zone('corp.example')
  for (let n = 0; n < REFERENCES; n++) {
    yield record(`name-${n}`, 'A', ipAt(n * step))
    if (step === 2) yield allocate(1, { ip: ipAt(n * step + 1) })
  }
}

const olderPath = process.env.IPAM_OLDER_STORE
const plain = caseOf('plain', 0)
const cases: readonly Case[] = olderPath
  ? [{ ...caseOf('plain, older build', 0), storeClass: (await import(olderPath)).Store }, plain]
  : [plain, caseOf('behind consecutive references', 1), caseOf('behind alternating references', 2)]

await compareInTurns(cases, {
  search: reads => reads.statistics(1),
  commandOf: (round, at) => ({ ...allocate(1), hostname: `host-${round}-${at}.example.com` }),
})
