// Which reloads of the secret files a node refuses, what a node with the wrong ones says, and what is sealed anew.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { KeyRing, Sealer, SMTP_PASSWORD_PURPOSE, systemRandom } from '../../../src/auth/index.js'
import { loadConfig } from '../../../src/config/index.js'
import type { MemberSecrets, SecretReport } from '../../../src/lib/index.js'
import {
  describeNeed,
  type Reload,
  reloadRefusal,
} from '../../../src/node/secrets/judge-secrets.js'
import { NodeSecrets } from '../../../src/node/secrets/node-secrets.js'
import { SecretsToSeal } from '../../../src/node/secrets/secret-to-seal.js'
import { recordingLogger } from '../../raft/ws-transport/link-support.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

const OLD = 'the old secret, long enough'
const NEW = 'the new secret, long enough'
/** By the number of steps that a node has done. */
const STEPS: readonly SecretReport[] = [
  { main: 'old' },
  { main: 'old', also: 'new' },
  { main: 'new', also: 'old' },
  { main: 'new' },
]

type Other = number | 'off' | 'earlier release'

function othersAt(steps: readonly Other[], more: Partial<SecretReport> = {}): MemberSecrets[] {
  return steps.map((step, position) => ({
    nodeId: position + 2,
    isConnected: step !== 'off',
    report: typeof step === 'number' ? { ...(STEPS[step] as SecretReport), ...more } : null,
  }))
}

t.test('a reload is refused only if it would harm somebody', async t => {
  const rows: [from: number, to: number, others: Other[], lostCount: number, RegExp | null][] = [
    [0, 1, [0, 0], 0, null],
    [1, 2, [1, 2], 0, null],
    [1, 2, [1, 0], 0, /not accepted yet by node 3/],
    [1, 2, [1, 'off'], 0, null],
    [1, 2, [1, 'earlier release'], 0, /release of node 3 .* Upgrade first/],
    [2, 3, [2, 3], 0, null],
    [2, 3, [2, 1], 0, /still the main one of node 3/],
    [2, 3, [2, 'off'], 4, /has sealed 4 of the stored values/],
    [0, 3, [0, 0], 4, /not accepted yet by nodes 2, 3/],
    [1, 0, [2, 1], 0, /still the main one of node 2/],
    // Calling it off, a single node, and a node that was left behind.
    [2, 1, [1, 1], 0, null],
    [0, 2, [], 0, null],
    [0, 3, [], 1, /has sealed 1/],
    [0, 3, ['off', 'off'], 4, null],
    [0, 1, [2, 2], 0, null],
  ]
  for (const row of rows) {
    const [from, to, others, lostCount, expected] = row
    const reload = { now: STEPS[from], wanted: STEPS[to], others: othersAt(others), lostCount }
    const refusal = reloadRefusal({ ...reload, isLeader: false } as Reload)
    if (expected === null) t.equal(refusal, null, JSON.stringify(row))
    else t.match(refusal, expected)
  }
})

t.test('a node with the wrong secrets says what it needs, and the others stay ready', async t => {
  const inUse = { inUse: 'old' }
  const needOf = (own: Partial<SecretReport>, others: MemberSecrets[], isRefused = false) =>
    describeNeed({
      own: own as SecretReport,
      others,
      isRefused,
      alsoFile: 's.also',
      isLeader: false,
    })
  const at = (step: number): Partial<SecretReport> => ({ ...STEPS[step], ...inUse })
  t.match(needOf(at(0), othersAt([2, 2])), /node 2 has changed .* to s\.also here/)
  t.match(needOf(at(2), othersAt([0, 0])), /not accepted yet by nodes 2, 3/)
  t.match(needOf(at(0), othersAt(['off', 'off']), true), /changed while this node was off/)
  t.match(needOf({ main: 'new' }, othersAt([2, 2], inUse)), /Put it back into s\.also/)
  t.equal(needOf(at(2), othersAt([2, 0], inUse), true), null, 'beside one that was left behind')
  t.equal(needOf(at(0), othersAt([0, 2], inUse)), null, 'beside one that is ahead')
  t.equal(needOf(at(0), othersAt(['off', 'off'])), null, 'alone')
  t.equal(needOf({ main: 'new' }, othersAt([3, 3])), null, 'the old secret is lost everywhere')
})

t.test(
  'a sole voter is not cut off by a newcomer that is absent or has another secret',
  async t => {
    const [own, , , wanted] = STEPS as [SecretReport, SecretReport, SecretReport, SecretReport]
    const sole = { others: othersAt(['off']), isLeader: true }
    t.equal(describeNeed({ ...sole, own, isRefused: true, alsoFile: 's.also' }), null)
    t.match(reloadRefusal({ ...sole, now: own, wanted, lostCount: 1 }), /has sealed 1/)
  },
)

t.test('a faulty second file does not end a start', async t => {
  const secret_file = join(t.testdir({ secret: OLD }), 'secret')
  const { config } = loadConfig({ file: null, environment: {}, flags: { secret_file } })
  const { log, lines } = recordingLogger()
  const openWith = (second: string): NodeSecrets | null => {
    writeFileSync(`${secret_file}.also`, second)
    return NodeSecrets.open(config, log)
  }
  t.same(NodeSecrets.open(config, log)?.pair, { main: OLD, also: null })
  t.same(openWith(`${NEW}\r\n`)?.pair, { main: OLD, also: NEW })
  t.same(openWith(OLD)?.pair, { main: OLD, also: null })
  t.same(lines, [])
  t.match(openWith('')?.report, { also: undefined, refusal: /secret\.also is too short/ })
  t.match(lines, [{ level: 'error' }])
})

t.test('values are sealed anew once all agree, and a key for logins never is', async t => {
  const gateway = await StoreGateway.openFor(t)
  const { reads } = gateway.store
  const sealer = new Sealer(OLD, systemRandom)
  const keys = new KeyRing(sealer, systemRandom)
  const toSeal = new SecretsToSeal(sealer)
  const smtpPassword = sealer.seal('hunter2', SMTP_PASSWORD_PURPOSE)
  gateway.apply({ type: 'signing-key.rotate', ...keys.make(), keepMs: 1, onlyFirst: true })
  gateway.apply({ type: 'settings.update', ifRevision: null, set: { smtpPassword } })
  const verifyingCount = (): number => keys.decryptKeys(reads.identities().signingKeys()).length

  sealer.use(OLD, NEW)
  t.equal(toSeal.next(reads, true), null, 'the second secret seals nothing')
  sealer.use(NEW, OLD)
  t.equal(toSeal.next(reads, false), null)
  const command = toSeal.next(reads, true)
  t.match(command, { what: 'smtp-password' })
  if (command !== null) gateway.apply(command)
  t.equal(toSeal.next(reads, true), null)
  t.equal(verifyingCount(), 1)

  sealer.use(NEW, null)
  const stored = reads.catalogue().settings().smtpPassword ?? ''
  t.equal(sealer.open(stored, SMTP_PASSWORD_PURPOSE), 'hunter2')
  t.equal(verifyingCount(), 0, 'the old key verifies no more')
})
