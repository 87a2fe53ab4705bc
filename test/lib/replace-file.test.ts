// A replaced file gets the requested mode, and a failed write leaves the old file in place.
import { spawnSync } from 'node:child_process'
import { chmodSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFile } from '../../src/lib/index.js'
import { t } from '../support/tap.js'

t.test('the requested mode wins over the old mode and the umask', async t => {
  const path = join(t.testdir({ file: 'old' }), 'file')
  const umask = process.umask(0o077)
  t.teardown(() => void process.umask(umask))
  chmodSync(path, 0o666)
  for (const mode of [0o600, 0o644, 0o400]) {
    replaceFile(path, `${mode}`, { mode })
    t.same([statSync(path).mode & 0o777, readFileSync(path, 'utf8')], [mode, `${mode}`])
  }
})

t.test('a write that is cut short fails, and leaves only the old file', async t => {
  const folder = t.testdir({ file: 'old' })
  const module = new URL('../../src/lib/replace-file.js', import.meta.url)
  const script = `import('${module}').then(lib => lib.replaceFile('file', 'x'.repeat(10000)))`
  const command = ['-c', 'ulimit -f 1 && exec "$0" -e "$1"', process.execPath, script]
  const { stderr } = spawnSync('sh', command, { cwd: folder, encoding: 'utf8', env: {} })
  t.match(stderr, /EFBIG/)
  t.same(readdirSync(folder), ['file'])
  t.equal(readFileSync(join(folder, 'file'), 'utf8'), 'old')
})
