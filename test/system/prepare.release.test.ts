// Tests the error messages of `npm start` (bin/prepare.mjs) on machines where it cannot work, in a fresh clone with
// real npm. install-compiled has the machine without a compiler, and old-node the one with an old Node.
import { chmodSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { cloneInto, prepare } from './fresh-clone.js'
import { mountDisk } from './small-disk.js'

restoreExtraCertificates()

/** Room for a clone, but not for its packages. */
const SMALL_DISK_BYTES = 96 * 1024 * 1024
const NOBODY_UID = 65_534

t.test('the directory is not writable', async t => {
  const directory = temporaryDirectory(t)
  const clone = await cloneInto(directory)
  chmodSync(directory, 0o755)
  chmodSync(clone, 0o555)
  const user = process.getuid?.() === 0 ? { user: NOBODY_UID } : {}
  const { exitCode, printed } = await prepare(clone, user)
  t.equal(exitCode, 1)
  t.match(printed, `${clone} cannot be written by this user`)
  chmodSync(clone, 0o755)
})

t.test('the disk fills up while packages are installed', async t => {
  const disk = join(temporaryDirectory(t), 'disk')
  const mountError = mountDisk(t, disk, SMALL_DISK_BYTES)
  if (mountError !== null) {
    t.pass(`skipped: a small file system could not be mounted (${mountError})`, { skip: true })
    return
  }
  const clone = await cloneInto(disk)
  const { exitCode, printed } = await prepare(clone)
  t.equal(exitCode, 1)
  t.match(printed, /installing failed: the disk is full/)
  for (const folder of ['node_modules', 'src/web/node_modules'])
    t.notOk(existsSync(join(clone, folder)), `no half-written packages are left in ${folder}`)
})
