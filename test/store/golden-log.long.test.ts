// Recorded logs must always replay to the recorded results; a failure means that nodes of two releases would diverge.
// The first line of a recording holds the expected results. Only its state hash may ever be updated, and only after a
// schema change, because new columns and tables change the hash even when they are empty. `npm run record` does that.

import { COMMAND_VERSION, commandVersionOf } from '../../src/ledger/index.js'
import { decodeRequest, encodeRequest } from '../../src/store/index.js'
import { isDeep } from '../support/depth.js'
import { goldenLogs, readGoldenLog, replayGoldenLog } from '../support/golden-log.js'
import { renewStateHash } from '../support/golden-recorder.js'
import { isRecording } from '../support/recording.js'
import { t } from '../support/tap.js'
import { neverAborted, openStore, temporaryDirectory } from './support.js'

if (isRecording) {
  // Only the newest log has a script, because the entries of the others are final.
  await import(`../support/make-golden-log-${goldenLogs.at(-1)}.js`)
  for (const number of goldenLogs) await renewStateHash(number)
}

for (const number of goldenLogs) {
  const { expected, entries } = readGoldenLog(number)
  // CI replays every log. The sizes of batches and the restarts test the store, for which the newest log is enough.
  const hasVariants = isDeep || number === goldenLogs.at(-1)

  t.test(`recorded log ${number} replays to the recorded outcomes, history and state`, async t => {
    t.ok(entries.length > (number < 3 ? 900 : 300))
    for (const batchEntries of hasVariants ? [1, 64, 1000] : [64]) {
      const { found, codes } = await replayGoldenLog(entries, batchEntries)
      t.strictSame(found, expected, `${batchEntries} entries a batch`)
      t.ok(codes.size > 20, 'results and refusals of many kinds are in it')
    }
  })

  t.test(`every command of recorded log ${number} re-encodes to the same bytes`, async t => {
    const differing = entries.filter(
      ({ kind, data }) => kind === 'command' && !reencodesIdentically(data),
    )
    // Log 1 has two prune commands in the old encoding without count limits. They re-encode in the new one.
    const types = differing.map(({ data }) => decodeRequest(data).command.type)
    t.strictSame(types, number === 1 ? ['prune', 'prune'] : [])
    for (const { data } of differing) {
      const request = decodeRequest(data)
      t.strictSame(decodeRequest(encodeRequest(request)), request)
    }
  })

  if (!hasVariants) continue
  t.test(`recorded log ${number} gives the same state with restarts in between`, async t => {
    const directory = temporaryDirectory(t)
    const entriesPerStart = Math.ceil(entries.length / 5)
    for (let at = 0; at < entries.length; at += entriesPerStart) {
      const store = await openStore(t, directory)
      await store.apply(entries.slice(at, at + entriesPerStart))
      await store.close()
    }
    const store = await openStore(t, directory)
    const { hash } = await store.scans.stateHash(neverAborted)
    t.equal(hash, expected.stateHash)
  })
}

t.test('every command version of this program is in a recorded log', async t => {
  const requests = goldenLogs.flatMap(number =>
    readGoldenLog(number).entries.flatMap(({ kind, data }) =>
      kind === 'command' ? [decodeRequest(data)] : [],
    ),
  )
  const versions = new Set(requests.map(({ version }) => version))
  const all = Array.from({ length: COMMAND_VERSION }, (_, at) => at + 1)
  t.strictSame(
    [...versions].sort((a, b) => a - b),
    all,
    'a new command version needs its own recorded log',
  )
})

/** Whether the request re-encodes to the same bytes and still needs the same command version. */
function reencodesIdentically(data: Uint8Array): boolean {
  const request = decodeRequest(data)
  const { version, command, principal } = request
  // A repeated `genesis` is how a leader raises the cluster's version.
  const isUpgrade = command.type === 'genesis' && command.members.length === 0
  return (
    (isUpgrade || version === commandVersionOf(command, principal)) &&
    Buffer.compare(encodeRequest(request), data) === 0
  )
}
