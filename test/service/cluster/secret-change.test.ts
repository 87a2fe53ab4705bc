// What the status says while the cluster's secret is changed.
import type { MemberSecrets, SecretReport } from '../../../src/lib/index.js'
import { secretChangeOf, secretTrouble } from '../../../src/service/cluster/secret-change.js'
import { t } from '../../support/tap.js'

const BEFORE = { main: 'A', inUse: 'A' }
const ADDED = { ...BEFORE, also: 'B' }
const SWAPPED = { main: 'B', also: 'A', inUse: 'A' }
const SEALED = { ...SWAPPED, inUse: 'B', retired: 'A' }
const DONE = { main: 'B', inUse: 'B', retired: 'A' }
const NOW_MS = Date.parse('2026-01-01T10:00:00Z')

function membersOf(reports: readonly (SecretReport | null)[]): MemberSecrets[] {
  return reports.map((report, at) => ({ nodeId: at + 1, isConnected: report !== null, report }))
}

function changeOf(reports: readonly (SecretReport | null)[], loginsEndMs: number | null = null) {
  const facts = {
    members: () => membersOf(reports),
    countSealedWith: (fingerprint: string) => (fingerprint === reports[0]?.inUse ? 4 : 0),
    loginsEndMs: () => loginsEndMs,
  }
  return secretChangeOf(facts, NOW_MS)
}

t.test('the status names the next step, and where it is still to do', async t => {
  const rows: [(SecretReport | null)[], string | undefined][] = [
    [[BEFORE, BEFORE, null], undefined],
    [[ADDED, BEFORE, BEFORE], 'add 2,3 4'],
    [[ADDED, ADDED, { ...ADDED, also: 'typo' }], 'add 3 4'],
    [[ADDED, ADDED, null], 'swap 1,2 4'],
    [[ADDED, SWAPPED, ADDED], 'swap 1,3 4'],
    [[SWAPPED, SWAPPED, BEFORE], 'add 3 4'],
    [[SWAPPED, SWAPPED, null], 'wait 3 4'],
    [[SWAPPED, SWAPPED, SWAPPED], 'wait  4'],
    [[SEALED, SEALED, SEALED], 'delete 1,2,3 0'],
    // A newcomer has not seen the old secret in use.
    [[{ main: 'B', also: 'A', inUse: 'B' }, DONE, DONE], 'delete 1 0'],
    [[DONE, DONE, DONE], undefined],
    [[{ ...DONE, also: 'C' }, DONE, DONE], 'add 2,3 4'],
  ]
  for (const [reports, expected] of rows) {
    const change = changeOf(reports)
    const found = change && `${change.next} ${change.nodeIds} ${change.sealedWithOldCount}`
    t.equal(found ?? undefined, expected, JSON.stringify(reports))
  }
  t.match(changeOf([ADDED, ADDED, { ...ADDED, also: 'typo' }]), {
    members: [{ main: 'old', also: 'new' }, {}, { also: 'other' }],
    message: /second file of node 3 holds yet another secret/,
  })
})

t.test('it says from when the last step ends no login', async t => {
  t.match(changeOf([SEALED], NOW_MS + 60_000)?.message, 'from 2026-01-01T10:01:00Z on')
  t.match(changeOf([SEALED], NOW_MS - 1), { loginsKeptFromMs: null, message: /No login is lost/ })
})

t.test('only a slip needs attention', async t => {
  const troubleOf = (...reports: SecretReport[]): string[] =>
    secretTrouble(membersOf(reports)).map(({ message }) => message)
  t.same(troubleOf(ADDED, SWAPPED, ADDED), [])
  t.match(troubleOf({ ...ADDED, refusal: 'too early' }, BEFORE), [/^Node 1 .*: too early\./])
  const cutOff = troubleOf(SWAPPED, SWAPPED, BEFORE)
  t.same([cutOff.length, /^Node 3 is cut off/.test(cutOff.join())], [1, true])
  t.match(troubleOf(SWAPPED, { main: 'B' }, SWAPPED), [/^Node 2 lacks the secret/])
})
