// Resetting a lost admin password by putting a file into the data directory. The file is used once and deleted; an
// invalid password is refused.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { GatewayError } from '../../src/gateway/index.js'
import { RESET_FILE, watchForReset } from '../../src/node/admin-reset.js'
import { SimClock } from '../support/sim-clock.js'
import { openGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

/** How often the node checks for the file. */
const POLL_MS = 2_000

async function startWatching(t: Test) {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-node-'))
  t.teardown(() => rmSync(directory, { recursive: true, force: true }))
  const gateway = await openGateway(t)
  const clock = new SimClock()
  const logged: { fields: object; message: string }[] = []
  const log = (fields: object, message: string) => void logged.push({ fields, message })
  const close = watchForReset(directory, {
    gateway,
    identities: () => gateway.store.reads.identities(),
    hash: async password => `hash of ${password.length}`,
    clock: clock.node(),
    log: { warn: log, error: log },
  })
  t.teardown(close)
  const path = join(directory, RESET_FILE)
  const writeResetFile = (text: string) => writeFileSync(path, text, { mode: 0o600 })
  const admin = () => gateway.store.reads.identities().userNamed('admin')
  return { gateway, clock, logged, path, writeResetFile, admin }
}

const bootstrap = {
  type: 'user.bootstrap',
  username: 'admin',
  email: 'a@b',
  passwordHash: 'lost',
} as const

t.test('without the file nothing is read, submitted or logged', async t => {
  const { gateway, clock, logged } = await startWatching(t)
  await clock.run(10 * POLL_MS)
  t.strictSame([gateway.submitsAsked, gateway.readsAsked, logged], [[], [], []])
})

t.test('the new password is set once, the file is gone, and old logins end', async t => {
  const { gateway, clock, logged, path, writeResetFile, admin } = await startWatching(t)
  gateway.apply(bootstrap)
  gateway.apply({ type: 'user.create', ...otherUser, role: 'admin' })
  gateway.apply({ type: 'user.update', id: 1, ifRevision: null, set: { isActive: false } })
  const before = admin()
  writeResetFile('correct horse\n')
  await clock.run(POLL_MS)
  t.match(admin(), { passwordHash: 'hash of 13', role: 'admin', isActive: true })
  // Raising a user's `epoch` invalidates all their access tokens.
  t.ok((admin()?.epoch ?? 0) > (before?.epoch ?? 0))
  t.notOk(existsSync(path))
  t.match(logged, [{ message: /was set from the data directory/ }])
  t.notMatch(JSON.stringify(logged), /correct horse|hash of/)
  await clock.run(10 * POLL_MS)
  t.equal(gateway.submitsAsked.length, 1)
})

const otherUser = { username: 'berta', email: 'b@b', theme: 'light', passwordHash: 'x' } as const

t.test('a file that is still empty is left for the next check', async t => {
  const { gateway, clock, path, writeResetFile, admin } = await startWatching(t)
  gateway.apply(bootstrap)
  writeResetFile('')
  await clock.run(2 * POLL_MS)
  t.ok(existsSync(path))
  writeResetFile('correct horse')
  await clock.run(POLL_MS)
  t.equal(admin()?.passwordHash, 'hash of 13')
})

t.test('a deleted admin is recreated', async t => {
  const { gateway, clock, writeResetFile, admin } = await startWatching(t)
  gateway.apply(bootstrap)
  gateway.apply({ type: 'user.create', ...otherUser, role: 'admin' })
  gateway.apply({ type: 'user.delete', id: 1, ifRevision: null })
  writeResetFile('correct horse')
  await clock.run(POLL_MS)
  t.match(admin(), { id: 3, role: 'admin', passwordHash: 'hash of 13' })
})

t.test('an invalid password is refused with the reason, and the file is still deleted', async t => {
  const { gateway, clock, logged, path, writeResetFile } = await startWatching(t)
  gateway.apply(bootstrap)
  writeResetFile('short')
  await clock.run(POLL_MS)
  t.match(logged, [{ fields: { reason: /at least 8 characters/ }, message: /was not set/ }])
  t.notMatch(JSON.stringify(logged), /short"/)
  t.notOk(existsSync(path))
  t.strictSame(gateway.submitsAsked, [])
})

t.test('a reset that fails without a leader is not applied later', async t => {
  const { gateway, clock, logged, writeResetFile, admin } = await startWatching(t)
  gateway.apply(bootstrap)
  gateway.failure = new GatewayError('no-leader', 'known', 'no leader')
  writeResetFile('correct horse')
  await clock.run(POLL_MS)
  gateway.failure = null
  await clock.run(10 * POLL_MS)
  t.match(logged, [{ message: /create the file again/ }])
  t.equal(admin()?.passwordHash, 'lost')
})
