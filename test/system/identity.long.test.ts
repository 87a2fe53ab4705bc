// Tests authentication on three real nodes: sign-ins and revocations take effect on all nodes at once, and passwords
// are never logged.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { atFullDepth } from '../support/depth.js'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { type ClusterOfThree, leaderAmong, logOf, startCluster } from './cluster-of-three.js'
import { call } from './http.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
const NEW_PASSWORD = 'a new one that is known'
const ANNA = { username: 'anna', password: 'staple of horses' }
const NETWORKS = '/api/v1/networks'
/** Long enough without a leader that the node's state counts as stale. */
const FRESHNESS_MS = 5_000

/** A daemon that requires a token, with its stdout saved to a file. @param password null to have one generated */
function withLogin({ options }: Daemon, password: string | null): Daemon {
  return new Daemon({
    ...options,
    outputFile: options.logFile.replace(/\.log$/, '.out'),
    environment: {
      ...options.environment,
      IPAM_AUTH_CORE: 'required',
      IPAM_ADMIN_PASSWORD: password ?? '',
    },
  })
}

/** `admin` is the admin's access token. */
type SignedInCluster = ClusterOfThree & { readonly admin: string }

async function startWithAdmin(t: Test): Promise<SignedInCluster> {
  const cluster = await startCluster(t, daemon => withLogin(daemon, ADMIN.password))
  const admin = await until('the admin can sign in', () => signIn(cluster.urls[0] as string, ADMIN))
  return { ...cluster, admin }
}

/** @param admin the admin's access token @returns the new user's id */
async function addAnna(url: string, admin: string): Promise<number> {
  const body = { ...ANNA, email: 'anna@example.com', role: 'manager' }
  const { status, body: created } = await callAs(admin, url, '/api/users', { method: 'POST', body })
  if (status !== 201) throw new Error(`${url} answered ${status}: ${JSON.stringify(created)}`)
  return (created as { id: number }).id
}

function write(token: string, url: string, cidr: string) {
  return callAs(token, url, NETWORKS, { method: 'POST', body: { cidr } })
}

t.test('three nodes that require a sign-in', async t => {
  const cluster = await startWithAdmin(t)
  await t.test('a login on one node is valid on the others, even after the leader is killed', t =>
    checkLoginOnAllNodes(t, cluster),
  )
  await t.test('a deactivated or signed-out user is refused by every node at once', t =>
    checkRevocations(t, cluster),
  )
  await t.test('a lost admin password can be reset through the data directory of any node', t =>
    checkPasswordReset(t, cluster),
  )
  const admin = await signIn(cluster.urls[0] as string, { ...ADMIN, password: NEW_PASSWORD })
  // This comes last, because it leaves two nodes down.
  await t.test('a node without a majority still serves local reads to a signed-in user', t =>
    checkWithoutMajority(t, { ...cluster, admin }),
  )
})

async function checkLoginOnAllNodes(
  t: Test,
  { daemons, urls, admin }: SignedInCluster,
): Promise<void> {
  for (const url of urls) {
    t.equal((await call(url, NETWORKS)).status, 401, 'refused without a token')
    t.equal((await callAs('x.y.z', url, NETWORKS)).status, 401, 'refused with a forged token')
    t.equal((await callAs(admin, url, NETWORKS)).status, 200)
  }
  const leader = await leaderAmong(daemons, { headers: bearer(admin) })
  await leader.end('SIGKILL')
  const others = daemons.filter(daemon => daemon !== leader)
  await leaderAmong(others, { headers: bearer(admin) })
  for (const [position, { url }] of others.entries()) {
    t.equal((await callAs(admin, url, NETWORKS)).status, 200)
    t.equal((await write(admin, url, `10.${position}.0.0/24`)).status, 201)
    t.ok(await signIn(url, ADMIN), 'new sign-ins work too')
  }
  const { body } = await callAs(admin, (others[0] as Daemon).url, '/api/v1/audit?limit=3')
  t.match(JSON.stringify(body), /"admin"/, 'the history names the user')
  leader.start()
  await leader.ready()
}

async function checkRevocations(t: Test, { urls, admin }: SignedInCluster): Promise<void> {
  const [first, ...others] = urls as [string, string, string]
  const id = await addAnna(first, admin)
  const setActive = async (is_active: boolean) => {
    const set = { method: 'PUT', body: { is_active } }
    t.equal((await callAs(admin, first, `/api/users/${id}`, set)).status, 200)
  }
  for (let round = 0; round < 5; round++) {
    const revocations: readonly (readonly [string, (token: string) => Promise<void>])[] = [
      ['deactivated', async () => setActive(false)],
      [
        'signed out',
        async token => {
          const out = await callAs(token, first, '/api/auth/logout', { method: 'POST' })
          t.equal(out.status, 200)
        },
      ],
    ]
    for (const [what, revoke] of revocations) {
      const token = await signIn(others[round % 2] as string, ANNA)
      for (const url of urls) t.equal((await callAs(token, url, NETWORKS)).status, 200)
      await revoke(token)
      const answers = await Promise.all(
        others.flatMap(url => [
          callAs(token, url, NETWORKS),
          write(token, url, '10.99.0.0/24'),
          callAs(token, url, '/api/auth/profile'),
        ]),
      )
      const statuses = answers.map(({ status }) => status)
      t.strictSame(statuses, [401, 401, 401, 401, 401, 401], `${what}, round ${round}`)
      if (what === 'deactivated') await setActive(true)
    }
  }
  const { body } = await callAs(admin, first, NETWORKS)
  t.notMatch(JSON.stringify(body), '10.99.0.0', 'nothing was written')
}

async function checkPasswordReset(
  t: Test,
  { daemons, urls, admin }: SignedInCluster,
): Promise<void> {
  const leader = await leaderAmong(daemons, { headers: bearer(admin) })
  const follower = daemons.find(daemon => daemon !== leader) as Daemon
  const file = join(dataDirectoryOf(follower), 'admin-password')
  const password = NEW_PASSWORD
  writeFileSync(file, password, { mode: 0o600 })
  await until('the node has consumed the file', () => !existsSync(file))
  await until('the new password works', () => signIn(urls[0] as string, { ...ADMIN, password }))
  for (const url of urls) {
    t.equal((await callAs(admin, url, NETWORKS)).status, 401, 'existing sessions have ended')
    t.ok(await signIn(url, { ...ADMIN, password }))
  }
  await t.rejects(signIn(urls[0] as string, ADMIN), /answered 401/)
  for (const daemon of daemons) t.notMatch(logOf(daemon), /a new one that is known|correct horse/)
}

async function checkWithoutMajority(t: Test, { daemons, admin }: SignedInCluster): Promise<void> {
  const leader = await leaderAmong(daemons, { headers: bearer(admin) })
  const [alone, other] = daemons.filter(daemon => daemon !== leader) as [Daemon, Daemon]
  const localRead = `${NETWORKS}?level=none`
  t.equal((await callAs(admin, alone.url, localRead)).status, 200)
  for (const lost of [leader, other]) await lost.end('SIGKILL')
  await sleep(FRESHNESS_MS)
  t.equal((await callAs(admin, alone.url, localRead)).status, 200, 'even when its state is stale')
  const { status, body } = await callAs(admin, alone.url, `${localRead}&freshness=3s`)
  t.equal(status, 503)
  t.match(JSON.stringify(body), /too-stale/)
  t.equal((await call(alone.url, '/livez')).status, 200)
}

atFullDepth(t)?.test(
  'a generated admin password is printed once, by one node, and never logged',
  async t => {
    const { directory, daemons, urls } = await startCluster(t, daemon => withLogin(daemon, null))
    const outputs = () =>
      readdirSync(directory)
        .filter(name => name.endsWith('.out'))
        .map(name => readFileSync(join(directory, name), 'utf8'))
    const printedPasswords = () =>
      outputs().flatMap(text =>
        [...text.matchAll(/with the password (\w+)/g)].map(([, match]) => match),
      )
    await until('a password is printed', () => printedPasswords().length > 0)
    for (const daemon of daemons) {
      await daemon.end('SIGTERM')
      daemon.start()
      await daemon.ready()
    }
    const [password = '', ...more] = printedPasswords()
    t.strictSame(more, [], 'it is not printed again after restarts')
    t.match(password, /^\w{20}$/)
    for (const url of urls) t.ok(await signIn(url, { username: 'admin', password }))
    for (const daemon of daemons) {
      const log = logOf(daemon)
      t.ok(log.length > 0)
      t.notMatch(log, password)
      t.notMatch(log, /argon2id|eyJ/, 'no password hash or token is logged')
    }
  },
)
