// The leader's identity job, on virtual time: it rotates signing keys, creates the first admin and deletes expired
// records. It proposes nothing without a reason, and never logs a password.
import type { Test } from 'tap'
import { IdentityJob, identityJobDefaults } from '../../../src/effects/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { type Command, commandVersionOf } from '../../../src/ledger/index.js'
import { SimClock, settle } from '../../support/sim-clock.js'
import { openGateway, type StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

const SECOND_MS = 1000
const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const CHECK_MS = identityJobDefaults.everyMs
/** How long a replaced signing key still verifies tokens: their lifetime plus a minute. */
const KEEP_MS = HOUR_MS + 60 * SECOND_MS
const FAILURES_KEPT_MS = 600_000
const PLAINTEXT = 'c2VjcmV0'
/** A secret in sealed (encrypted) form, as a node with a cluster secret stores it. */
const SEALED = 'sealed.1.x.y'
const ROTATE = { type: 'signing-key.rotate', keepMs: KEEP_MS } as const
const LOGIN_FAILURE = {
  type: 'login.fail',
  userId: null,
  failuresKey: 'k',
  windowMs: 60_000,
  lockAfter: 10,
  lockMs: 1,
} as const

/** One node that runs the job, with fake dependencies that a test can change. */
class Node {
  readonly clock = new SimClock()
  readonly logged: { readonly level: string; readonly fields: object; readonly message: string }[] =
    []
  readonly printed: string[] = []
  isLeader = false
  /** Whether the cluster is initialized. Until then there is no state to read. */
  isFounded = true
  passwordSource: { password?: string; warning?: string; error?: string } = {}
  /**
   * A fake key ring. `made` is the secret that new keys get, `opens` lists the secrets that it can decrypt, and `bare`
   * lists those that still need sealing.
   */
  keys: { made: string; opens: readonly string[]; bare: readonly string[] } = {
    made: PLAINTEXT,
    opens: [PLAINTEXT],
    bare: [],
  }
  #keyCount = 0
  #hashes = 0
  #listener: () => void = () => {}

  constructor(
    t: Test,
    readonly gateway: StoreGateway,
    readonly nodeId = 1,
  ) {
    const log = (level: string) => (fields: object, message: string) =>
      void this.logged.push({ level, fields, message })
    const job = new IdentityJob(
      {
        ...identityJobDefaults,
        rotationMs: 30 * DAY_MS,
        keepMs: KEEP_MS,
        failuresKeptMs: FAILURES_KEPT_MS,
      },
      {
        gateway,
        raft: {
          isLeader: () => this.isLeader,
          onStatus: listener => {
            this.#listener = listener
            return () => {}
          },
        },
        state: () => (this.isFounded ? gateway.store.reads.identities() : null),
        entryTimeMs: () => gateway.timeMs,
        keys: {
          make: () => ({ id: `key-${nodeId}-${++this.#keyCount}`, secret: this.keys.made }),
          canOpen: ({ secret }) => this.keys.opens.includes(secret),
          needsSealing: ({ secret }) => this.keys.bare.includes(secret),
        },
        secretToSeal: () => this.#secretToSeal(),
        firstPassword: () => this.#firstPassword(),
        hash: async password => `hash ${nodeId}.${++this.#hashes} of ${password.length}`,
        print: text => void this.printed.push(text),
        clock: this.clock.node(),
        log: { info: log('info'), warn: log('warn'), error: log('error') },
      },
    )
    t.teardown(() => job.close())
  }

  #secretToSeal() {
    const { smtpPassword, smtpPasswordRevision } = this.gateway.store.reads.catalogue().settings()
    if (smtpPassword !== PLAINTEXT) return null
    const command = { type: 'secret.seal', what: 'smtp-password' } as const
    return { ...command, id: `${smtpPasswordRevision}`, sealed: SEALED }
  }

  /** Makes this node the leader and lets the job react. */
  async lead(): Promise<void> {
    this.isLeader = true
    this.#listener()
    await settle()
    await this.clock.run(0)
  }

  get hashCount(): number {
    return this.#hashes
  }

  #firstPassword() {
    const { password, warning, error } = this.passwordSource
    if (error !== undefined) throw new Error(error)
    const generated = password === undefined
    return { password: password ?? `made-up-${this.nodeId}`, generated, warning: warning ?? null }
  }
}

function submittedTypes(gateway: StoreGateway): readonly Command['type'][] {
  return gateway.submitsAsked.map(({ command }) => command.type)
}

/** A leader of a cluster that has its key and its admin. */
async function bootstrappedLeader(t: Test): Promise<Node> {
  const node = new Node(t, await openGateway(t))
  node.passwordSource = { password: 'correct horse' }
  await node.lead()
  node.gateway.submitsAsked.length = 0
  node.gateway.readsAsked.length = 0
  return node
}

t.test(
  'a new leader makes the first key and the first admin at once, and then nothing',
  async t => {
    const gateway = await openGateway(t)
    const node = new Node(t, gateway)
    await node.clock.run(3 * CHECK_MS)
    t.strictSame(submittedTypes(gateway), [], 'a follower proposes nothing')
    await node.lead()
    await node.clock.run(1)
    t.strictSame(submittedTypes(gateway), ['signing-key.rotate', 'user.bootstrap'])
    t.match(gateway.submitsAsked[0]?.command, { ...ROTATE, id: 'key-1-1', onlyFirst: true })
    t.equal(gateway.readsAsked[0]?.level, 'linearizable', 'it first caught up with the log')
    const identities = gateway.store.reads.identities()
    t.match(identities.users(), [{ username: 'admin', role: 'admin', isActive: true }])
    t.equal(identities.signingKeys().length, 1)
    await node.clock.run(10 * CHECK_MS)
    t.equal(gateway.submitsAsked.length, 2)
    t.equal(
      gateway.readsAsked.length,
      1,
      'a check that finds nothing to do needs no linearizable read',
    )
  },
)

t.test('a generated password is printed once, and never logged', async t => {
  const node = new Node(t, await openGateway(t))
  await node.lead()
  await node.clock.run(10 * CHECK_MS)
  t.equal(node.printed.length, 1)
  t.match(node.printed[0], /sign in as admin with the password made-up-1\n.*shown only once/)
  t.match(node.logged, [{ level: 'info', message: 'the first admin was created' }])
  t.notMatch(JSON.stringify(node.logged), /made-up|hash/)
})

t.test('a configured password is not printed', async t => {
  const node = await bootstrappedLeader(t)
  t.strictSame(node.printed, [])
  t.match(node.logged, [{ level: 'info' }])
  t.notMatch(JSON.stringify(node.logged), /correct horse/)
})

t.test('a world-readable password file causes a warning', async t => {
  const node = new Node(t, await openGateway(t))
  node.passwordSource = { password: 'correct horse', warning: 'The file is open to every user.' }
  await node.lead()
  t.match(node.logged[0], { level: 'warn', message: 'The file is open to every user.' })
})

t.test(
  'of two successive leaders, only the one that created the admin prints the password',
  async t => {
    const gateway = await openGateway(t)
    const [first, second] = [new Node(t, gateway, 1), new Node(t, gateway, 2)]
    // The second argument says whether it is known if the command took effect.
    gateway.failure = new GatewayError('timeout', 'unknown', 'no outcome in time')
    gateway.read = async () => 1
    await first.lead()
    await first.clock.run(2 * CHECK_MS)
    t.equal(first.hashCount, 0, 'no password is hashed before the key exists')
    gateway.failure = null
    await first.clock.run(CHECK_MS)
    await second.lead()
    await second.clock.run(10 * CHECK_MS)
    t.equal(first.printed.length, 1)
    t.strictSame(second.printed, [])
    t.strictSame(
      [...first.logged, ...second.logged].map(({ level }) => level),
      ['info'],
    )
  },
)

t.test(
  'if the outcome is lost, the node finds its admin in the state and prints the password, even as a follower',
  async t => {
    const gateway = await openGateway(t)
    const node = new Node(t, gateway)
    const submit = gateway.submit.bind(gateway)
    gateway.submit = async (command, context) => {
      const outcome = await submit(command, context)
      if (command.type !== 'user.bootstrap') return outcome
      node.isLeader = false
      throw new GatewayError('timeout', 'unknown', 'no outcome in time')
    }
    await node.lead()
    t.equal(gateway.store.reads.identities().userCount, 1)
    t.strictSame(node.printed, [])
    await node.clock.run(CHECK_MS)
    t.match(node.printed, [/made-up-1/])
    await node.clock.run(10 * CHECK_MS)
    t.equal(node.printed.length, 1)
  },
)

t.test('a lost proposal is retried with the same hash', async t => {
  const gateway = await openGateway(t)
  const node = new Node(t, gateway)
  const submit = gateway.submit.bind(gateway)
  let lost = 0
  gateway.submit = async (command, context) => {
    if (command.type === 'user.bootstrap' && lost++ < 3)
      throw new GatewayError('no-leader', 'known', 'no leader')
    return submit(command, context)
  }
  await node.lead()
  await node.clock.run(4 * CHECK_MS)
  t.equal(node.hashCount, 1)
  t.equal(node.printed.length, 1)
})

t.test(
  'while members run an older version, or there is no leader, the job waits without logging',
  async t => {
    for (const code of ['version-gate', 'no-leader', 'not-understood'] as const) {
      const node = new Node(t, await openGateway(t))
      node.gateway.failure = new GatewayError(code, 'known', 'not now')
      await node.lead()
      await node.clock.run(3 * CHECK_MS)
      t.strictSame([node.logged, node.printed], [[], []], code)
      node.gateway.failure = null
      await node.clock.run(CHECK_MS)
      t.equal(node.printed.length, 1, code)
    }
  },
)

t.test('the leader of a cluster that is not initialized yet checks again soon', async t => {
  const node = new Node(t, await openGateway(t))
  node.isFounded = false
  await node.lead()
  await node.clock.run(SECOND_MS)
  t.strictSame(submittedTypes(node.gateway), [])
  node.isFounded = true
  await node.clock.run(identityJobDefaults.bootstrapPollMs)
  t.equal(node.printed.length, 1)
})

t.test('an unusable password is logged once, and the key is still created', async t => {
  const node = new Node(t, await openGateway(t))
  node.passwordSource = { error: 'The file /x cannot be read (ENOENT).' }
  await node.lead()
  await node.clock.run(5 * CHECK_MS)
  t.strictSame(submittedTypes(node.gateway), ['signing-key.rotate'])
  t.match(node.logged, [{ level: 'error', fields: { reason: /cannot be read/ } }])
  node.passwordSource = { password: 'correct horse' }
  await node.clock.run(CHECK_MS)
  t.equal(node.gateway.store.reads.identities().userCount, 1)
})

t.test(
  'a key signs until it is rotated, then still verifies until its tokens have expired',
  async t => {
    const node = await bootstrappedLeader(t)
    const { gateway, clock } = node
    gateway.timeMs += 30 * DAY_MS - 1
    await clock.run(2 * CHECK_MS)
    t.strictSame(submittedTypes(gateway), [])
    gateway.timeMs += 1
    await clock.run(2 * CHECK_MS)
    t.match(gateway.submitsAsked, [{ command: { ...ROTATE, id: 'key-1-2', onlyFirst: false } }])
    const keys = gateway.store.reads.identities().signingKeys()
    t.match(keys, [
      { id: 'key-1-1', retiresMs: gateway.timeMs + KEEP_MS },
      { id: 'key-1-2', retiresMs: null },
    ])
    gateway.timeMs += KEEP_MS
    await clock.run(2 * CHECK_MS)
    t.strictSame(submittedTypes(gateway), ['signing-key.rotate', 'identity.tidy'])
    t.match(gateway.store.reads.identities().signingKeys(), [{ id: 'key-1-2' }])
  },
)

t.test('a plaintext key is replaced once when there is a secret to seal it with', async t => {
  const node = await bootstrappedLeader(t)
  const { gateway, clock } = node
  node.keys = { made: SEALED, opens: [PLAINTEXT, SEALED], bare: [PLAINTEXT] }
  await clock.run(5 * CHECK_MS)
  t.match(gateway.submitsAsked, [{ command: { ...ROTATE, secret: SEALED, onlyFirst: false } }])
  t.equal(gateway.submitsAsked.length, 1)
  t.match(gateway.store.reads.identities().signingKeys(), [
    { secret: PLAINTEXT, retiresMs: gateway.timeMs + KEEP_MS },
    { secret: SEALED, retiresMs: null },
  ])
  t.ok(node.logged.every(({ level }) => level === 'info'))
})

t.test('a key that the cluster secret cannot decrypt is replaced once, with a warning', async t => {
  const node = await bootstrappedLeader(t)
  const { gateway, clock } = node
  node.keys = { made: SEALED, opens: [SEALED], bare: [] }
  await clock.run(5 * CHECK_MS)
  t.equal(gateway.submitsAsked.length, 1)
  t.match(gateway.store.reads.identities().signingKeys().at(-1), { secret: SEALED })
  t.match(node.logged.slice(1), [{ level: 'warn', message: /cannot decrypt.*sign in again/ }])
})

t.test(
  'while a member cannot use sealed keys, the plaintext key stays and cleanup continues',
  async t => {
    const node = await bootstrappedLeader(t)
    const { gateway, clock } = node
    const submit = gateway.submit.bind(gateway)
    let hasOldMember = true
    gateway.submit = async (command, context) => {
      // The old member knows command versions up to 4, which have no sealed keys.
      if (hasOldMember && commandVersionOf(command) > 4)
        throw new GatewayError('version-gate', 'known', 'not now')
      return submit(command, context)
    }
    node.keys = { made: SEALED, opens: [PLAINTEXT, SEALED], bare: [PLAINTEXT] }
    gateway.apply(LOGIN_FAILURE)
    gateway.timeMs += FAILURES_KEPT_MS + 1
    await clock.run(2 * CHECK_MS)
    t.strictSame(submittedTypes(gateway), ['identity.tidy'])
    hasOldMember = false
    await clock.run(2 * CHECK_MS)
    t.strictSame(submittedTypes(gateway), ['identity.tidy', 'signing-key.rotate'])
    t.ok(node.logged.every(({ level }) => level === 'info'))
  },
)

t.test(
  'revocations, login failures and API tokens are deleted once expired, and not before',
  async t => {
    const node = await bootstrappedLeader(t)
    const { gateway, clock } = node
    const timeMs = gateway.timeMs
    gateway.apply({ type: 'access-token.revoke', tokenId: 'j', expiresMs: timeMs + HOUR_MS })
    gateway.apply(LOGIN_FAILURE)
    await clock.run(2 * CHECK_MS)
    t.strictSame(submittedTypes(gateway), [])

    gateway.timeMs = timeMs + FAILURES_KEPT_MS + 1
    await clock.run(2 * CHECK_MS)
    t.match(gateway.submitsAsked, [
      { command: { type: 'identity.tidy', failuresBeforeMs: timeMs + 1 } },
    ])
    const identities = gateway.store.reads.identities()
    t.equal(identities.loginFailures('k'), null)
    t.equal(identities.isRevoked('j'), true)

    gateway.timeMs = timeMs + HOUR_MS
    await clock.run(2 * CHECK_MS)
    t.equal(identities.isRevoked('j'), false)
    t.equal(gateway.submitsAsked.length, 2)

    const token = { hash: 'h', hint: 'ipam_abcd', addresses: [], description: null }
    gateway.apply({ type: 'api-token.create', userId: 1, ...token, ttlMs: HOUR_MS })
    gateway.timeMs += HOUR_MS
    await clock.run(2 * CHECK_MS)
    t.equal(identities.apiTokenByHash('h'), null)
    t.equal(gateway.submitsAsked.length, 3)
  },
)

t.test('many expired records are deleted in batches, one per check', async t => {
  const node = await bootstrappedLeader(t)
  const { gateway, clock } = node
  for (let at = 0; at < 600; at += 1)
    gateway.apply({ type: 'access-token.revoke', tokenId: `j${at}`, expiresMs: gateway.timeMs + 1 })
  gateway.timeMs += 1
  await clock.run(5 * CHECK_MS)
  t.strictSame(submittedTypes(gateway), ['identity.tidy', 'identity.tidy', 'identity.tidy'])
})

t.test('a plaintext mail password is sealed, once', async t => {
  const gateway = await openGateway(t)
  gateway.apply({ type: 'settings.update', ifRevision: null, set: { smtpPassword: PLAINTEXT } })
  const node = new Node(t, gateway)
  await node.lead()
  t.equal(gateway.store.reads.catalogue().settings().smtpPassword, SEALED)
  const submitCount = gateway.submitsAsked.length
  await node.clock.run(3 * CHECK_MS)
  t.equal(gateway.submitsAsked.length, submitCount)
})
