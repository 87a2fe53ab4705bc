// Tests encryption of secrets at rest ("sealing"): no Raft log, state or backup contains the login signing key or the
// mail password in plaintext, and nodes keep working when the cluster secret is changed or added later.
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Sealer, SMTP_PASSWORD_PURPOSE, systemRandom } from '../../src/auth/index.js'
import { signingKeyPurpose } from '../../src/auth/sealer.js'
import { isSealed } from '../../src/ledger/index.js'
import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { readIdentity } from '../../src/store/ledger-image.js'
import { openDatabase } from '../../src/store/open.js'
import { readSettings } from '../../src/store/tables/catalogue-rows.js'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, startCluster, temporaryDirectory } from './cluster-of-three.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
const MAIL_USER = 'mail-user-that-is-no-secret'
const MAIL_PASSWORD = 'mail-password-that-is-a-secret'
/** The cluster secret that `makeCluster` writes. */
const SECRET = 'a secret for tests only, long enough'
const CONFIG = '/api/system/config'

function withAdmin({ options }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_ADMIN_PASSWORD: ADMIN.password }
  return new Daemon({ ...options, environment })
}

function signInWhenReady(url: string): Promise<string> {
  return until('the admin signs in', () => signIn(url, ADMIN))
}

function keyIdOf(token: string): unknown {
  return JSON.parse(Buffer.from(token.split('.')[0] ?? '', 'base64url').toString()).kid
}

async function setMailPassword(url: string, token: string): Promise<void> {
  const body = { smtp_user: MAIL_USER, smtp_password: MAIL_PASSWORD }
  const answer = await callAs(token, url, CONFIG, { method: 'PUT', body })
  if (answer.status !== 200) throw new Error(`it was refused: ${JSON.stringify(answer.body)}`)
}

/** The sealed secrets in a stopped node's state; keys oldest first. */
function secretsOf(daemon: Daemon) {
  const path = currentDatabasePath(dataDirectoryOf(daemon))
  if (path === null) throw new Error('the node has a state')
  const db = openDatabase(path, { mode: 'read', cacheBytes: 1 << 20 })
  const { signingKeys } = readIdentity(db)
  const settings = readSettings(db)
  db.close()
  const keys = [...signingKeys].sort((a, b) => a.createdMs - b.createdMs)
  return { keys, mailPassword: settings?.smtpPassword ?? '' }
}

/** The contents of all files under a directory, concatenated. */
function allBytesIn(directory: string): Buffer {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
  return Buffer.concat(
    files
      .filter(file => file.isFile())
      .map(({ parentPath, name }) => readFileSync(join(parentPath, name))),
  )
}

t.test('no log, state or backup has a signing key or the mail password in plaintext', async t => {
  const { directory, daemons, urls } = await startCluster(t, withAdmin)
  const [first, second] = urls as [string, string]
  await setMailPassword(second, await signInWhenReady(first))
  const backup = join(directory, 'the.backup')
  t.match(await runIpam('backup', backup, '--server', second), { code: 0 })
  t.match(await runIpam('check', backup), { code: 0 })
  for (const daemon of daemons) await daemon.end('SIGTERM')

  const sealer = new Sealer(SECRET, systemRandom)
  const directoryContents = daemons.map(daemon => allBytesIn(dataDirectoryOf(daemon)))
  for (const bytes of [...directoryContents, readFileSync(backup)])
    t.ok(bytes.includes(MAIL_USER), 'a non-secret value is found, so the search works')
  for (const daemon of daemons) {
    const { keys, mailPassword } = secretsOf(daemon)
    // `open` decrypts. Its second argument is not a password, but a label for what the secret is used for.
    t.equal(sealer.open(mailPassword, SMTP_PASSWORD_PURPOSE), MAIL_PASSWORD)
    t.ok(keys.length > 0)
    for (const { id, secret } of keys) {
      t.ok(isSealed(secret))
      const key = sealer.open(secret, signingKeyPurpose(id)) ?? ''
      const raw = Buffer.from(key, 'base64url')
      t.equal(raw.length, 32)
      for (const bytes of [...directoryContents, readFileSync(backup)]) {
        for (const plaintext of [key, raw, raw.toString('hex'), MAIL_PASSWORD, SECRET])
          t.notOk(bytes.includes(plaintext))
        t.ok(bytes.includes(secret), 'the sealed form is found')
      }
    }
    t.match(await runIpam('check', '--data-dir', dataDirectoryOf(daemon)), { code: 0 })
    t.notMatch(logOf(daemon), MAIL_PASSWORD)
  }
})

t.test('after the secret is changed, users must sign in again, on every node', async t => {
  const { directory, daemons, urls } = await startCluster(t, withAdmin)
  const [first] = urls as [string]
  const oldToken = await signInWhenReady(first)
  await setMailPassword(first, oldToken)
  for (const daemon of daemons) await daemon.end('SIGTERM')
  const newSecret = 'another secret, also long enough'
  writeFileSync(join(directory, 'secret'), newSecret)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))

  const token = await signInWhenReady(first)
  for (const url of urls) {
    t.equal((await callAs(token, url, CONFIG)).status, 200)
    t.match(
      await callAs(oldToken, url, CONFIG),
      { status: 401 },
      'a token signed with the old key is refused',
    )
    t.ok(await signIn(url, ADMIN))
  }
  t.match(await callAs(token, first, CONFIG), { body: { smtp_password: '********' } })
  t.match(daemons.map(logOf).join('\n'), /cannot decrypt the login signing key/)
  for (const daemon of daemons) await daemon.end('SIGTERM')
  const sealer = new Sealer(newSecret, systemRandom)
  for (const daemon of daemons) {
    const { keys, mailPassword } = secretsOf(daemon)
    t.equal(
      sealer.open(mailPassword, SMTP_PASSWORD_PURPOSE),
      null,
      'the mail password must be set again',
    )
    t.strictSame(
      keys.map(({ id, secret }) => sealer.open(secret, signingKeyPurpose(id)) !== null),
      [false, true],
      'exactly one new key was created',
    )
  }
})

t.test('a standalone node generates a secret, and reseals when it becomes a cluster', async t => {
  const directory = temporaryDirectory(t)
  const secretFile = join(directory, 'secret')
  writeFileSync(secretFile, SECRET)
  const [api, raft, otherApi, otherRaft] = (await freePorts(4)).map(port => `127.0.0.1:${port}`)
  const nodeOf = (nodeId: number, listen: string, clusterArguments: readonly string[] = []) =>
    new Daemon({
      url: `http://${listen}`,
      logFile: join(directory, `node-${nodeId}.log`),
      environment: {
        IPAM_ADMIN_PASSWORD: ADMIN.password,
        ...(clusterArguments.length === 0 ? {} : { IPAM_SECRET_FILE: secretFile }),
      },
      args: [
        ...['--node', String(nodeId), '--data-dir', join(directory, `node-${nodeId}`)],
        ...['--listen', listen, ...clusterArguments],
      ],
    })
  const standalone = nodeOf(1, `${api}`)
  const first = nodeOf(1, `${api}`, ['--peer-listen', `${raft}`])
  const second = nodeOf(2, `${otherApi}`, ['--peer-listen', `${otherRaft}`, '--join'])
  killOnTeardown(t, [standalone, first, second])

  standalone.start()
  await standalone.ready()
  const oldToken = await signInWhenReady(standalone.url)
  await setMailPassword(standalone.url, oldToken)
  const backup = join(directory, 'alone.backup')
  t.match(await runIpam('backup', backup, '--server', standalone.url), { code: 0 })
  t.notOk(readFileSync(backup).includes(MAIL_PASSWORD))
  await standalone.end('SIGTERM')
  const before = secretsOf(standalone)
  t.same(
    before.keys.map(({ secret }) => isSealed(secret)),
    [true],
  )
  t.ok(isSealed(before.mailPassword))
  const generatedSecretFile = join(dataDirectoryOf(standalone), 'secret')
  t.equal(statSync(generatedSecretFile).mode & 0o777, 0o600)
  t.notOk(readFileSync(backup).includes(readFileSync(generatedSecretFile, 'utf8').trim()))

  for (const daemon of [first, second]) daemon.start()
  await first.ready()
  const body = { node_id: 2, addr: otherRaft }
  const added = await call(first.url, '/api/v1/cluster/nodes', { method: 'POST', body })
  t.equal(added.status, 204)
  await second.ready()
  const token = await until('the second node can open the signing key', () =>
    signIn(second.url, ADMIN),
  )
  t.equal(keyIdOf(token), keyIdOf(oldToken))
  for (const { url } of [first, second]) {
    t.equal((await callAs(oldToken, url, CONFIG)).status, 200, 'existing sessions stay valid')
    t.equal((await callAs(token, url, CONFIG)).status, 200)
  }
  for (const daemon of [second, first]) await daemon.end('SIGTERM')
  for (const daemon of [first, second]) {
    const { keys, mailPassword } = secretsOf(daemon)
    t.equal(
      new Sealer(SECRET, systemRandom).open(mailPassword, SMTP_PASSWORD_PURPOSE),
      MAIL_PASSWORD,
    )
    t.strictSame(
      keys.map(({ secret, retiresMs }) => [isSealed(secret), retiresMs === null]),
      [[true, true]],
    )
  }
})
