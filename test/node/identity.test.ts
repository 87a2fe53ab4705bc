// A starting node checks the first admin's password before it opens anything.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadConfig } from '../../src/config/index.js'
import { checkFirstPassword, firstAdminPasswordReader } from '../../src/node/identity.js'
import { openNode } from '../../src/node/index.js'
import { t } from '../support/tap.js'

const directory = mkdtempSync(join(tmpdir(), 'ipam-node-'))
t.teardown(() => rmSync(directory, { recursive: true, force: true }))

function passwordFile(text: string): string {
  const path = join(directory, 'password')
  writeFileSync(path, text, { mode: 0o600 })
  return path
}

t.test('no password, a valid one, or a missing file: the node starts', async t => {
  const gone = join(directory, 'gone')
  for (const [file, variable] of [
    [null, undefined],
    [null, 'correct horse'],
    [passwordFile('correct horse\n'), undefined],
    [gone, undefined],
  ] as const) {
    const environment = { IPAM_ADMIN_PASSWORD: variable }
    const password = firstAdminPasswordReader({ adminPasswordFile: file }, environment)
    t.doesNotThrow(() => checkFirstPassword(password))
  }
})

t.test('an invalid password aborts the start before anything is opened', async t => {
  const data_dir = join(directory, 'data')
  const flags = { data_dir, listen: ['127.0.0.1:0'] }
  const { config } = loadConfig({ file: null, environment: {}, flags })
  const processContext = {
    abort: new AbortController().signal,
    environment: { IPAM_ADMIN_PASSWORD: 'aaaaaaaaaaaa' },
    print: (text: string) => t.fail(text),
  }
  await t.rejects(openNode(config, processContext), {
    message:
      "The first admin's password from IPAM_ADMIN_PASSWORD is refused: a password is not one character repeated.",
  })
  const file = passwordFile('short')
  const fromFile = firstAdminPasswordReader({ adminPasswordFile: file }, {})
  t.throws(() => checkFirstPassword(fromFile), { message: /password is refused: .* 8 characters/ })
})
