// What every golden log (a recorded Raft log that must always replay to the same result) begins with, and how its
// fixture is written: its entries never change, and its expected result changes only with the schema.
import { existsSync, writeFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import type { Command } from '../../src/ledger/index.js'
import type { ApplyEntry, Membership } from '../../src/raft/index.js'
import { SCHEMA_VERSION } from '../../src/store/index.js'
import { formatGoldenLog, goldenLogPath, readGoldenLog, replayGoldenLog } from './golden-log.js'
import { RELEASED_SCHEMA } from './recording.js'

export const START_MS = 1_800_000_000_000

export const foundingCommand: Command = {
  type: 'genesis',
  clusterId: 100,
  clusterUuid: '00000000-0000-4000-8000-000000000001',
  members: [1, 2, 3].map(nodeId => ({
    nodeId,
    raftAddress: `[::1]:500${nodeId}`,
    apiAddress: `[::1]:808${nodeId}`,
    dataUuid: `d-${nodeId}`,
  })),
}

/** The membership with voters 1 to 3 and the given learners. */
export function membershipWithLearners(learners: readonly number[]): Membership {
  return { voters: [1, 2, 3], votersOutgoing: [], learners, learnersNext: [], autoLeave: false }
}

/** Records fixture `number`, unless it exists and its command version is released. */
export async function writeGoldenFixture(
  number: number,
  record: () => readonly ApplyEntry[],
  { isReleased = true }: { readonly isReleased?: boolean } = {},
): Promise<void> {
  const path = goldenLogPath(number)
  if (isReleased && existsSync(path)) return
  const entries = record()
  const { found } = await replayGoldenLog(entries, 64)
  writeFileSync(path, formatGoldenLog({ expected: found, entries }))
}

/** Only a new schema may change the state hash. If anything else differs, the fixture stays, and fails the test. */
export async function renewStateHash(number: number): Promise<void> {
  if (SCHEMA_VERSION === RELEASED_SCHEMA) return
  const { expected, entries } = readGoldenLog(number)
  const { found } = await replayGoldenLog(entries, 64)
  if (isDeepStrictEqual(found, { ...expected, stateHash: found.stateHash }))
    writeFileSync(goldenLogPath(number), formatGoldenLog({ expected: found, entries }))
}
