// Starts a node without its upgrade hold on a real terminal, which util-linux's `script` provides.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { shellWord } from '../../src/lib/index.js'
import { type DirectoryIdentity, readIdentity, replaceIdentity } from '../../src/raft/index.js'
import { temporaryDirectory } from '../store/support.js'
import { foundAtVersion } from '../support/held-directory.js'
import { freePorts, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'

const CTRL_C = '\x03'
const CTRL_D = '\x04'
const QUESTION = 'yes or no: '
const FINAL = 'the upgrade is final'

type Start = { readonly keys: string; readonly isBackground?: boolean; readonly isFirst?: boolean }
type Ending = { readonly code: number; readonly text: string; readonly isUnchanged: boolean }

async function start(t: Test, { keys, isBackground, isFirst }: Start): Promise<Ending> {
  const cwd = temporaryDirectory(t)
  const data = join(cwd, 'data')
  await foundAtVersion(data, COMMAND_VERSION - 1)
  const identity = (await readIdentity(data)) as DirectoryIdentity
  if (isFirst) writeFileSync(join(cwd, 'node.env'), 'IPAM_UPGRADE_HOLD=true\n')
  else await replaceIdentity(data, { ...identity, heldSinceMs: 1 })
  const identityText = (): string => readFileSync(join(data, 'identity.json'), 'utf8')
  const before = identityText()
  writeFileSync(join(cwd, 'cluster.yaml'), `data_dir: ${data}\n`)
  const [port] = await freePorts(1)
  const program = [process.execPath, ipamProgram()].map(shellWord).join(' ')
  const serve = `${program} serve --config cluster.yaml --port ${port}`
  const line = isBackground ? `set -m; ${serve} & read; kill $!; wait $!` : `exec ${serve}`
  const env = { PATH: process.env.PATH, HOME: cwd, SHELL: '/bin/bash' }
  const child = spawn('script', ['-qec', line, '/dev/null'], { cwd, env, timeout: 90_000 })
  const replies = new Map([
    [QUESTION, keys],
    [FINAL, isBackground ? '\n' : CTRL_C],
  ])
  let text = ''
  child.stdout.on('data', bytes => {
    text += bytes
    for (const [cue, reply] of replies)
      if (text.includes(cue) && replies.delete(cue)) child.stdin.write(reply)
  })
  const [code] = await once(child, 'close')
  return { code, text, isUnchanged: identityText() === before }
}

t.test('no, an empty line and Ctrl-C change nothing', async t => {
  t.match(await start(t, { keys: 'no\n' }), { code: 1, text: /last ran with/, isUnchanged: true })
  t.match(await start(t, { keys: '\n', isFirst: true }), {
    code: 1,
    text: /node\.env sets/,
    isUnchanged: true,
  })
  t.match(await start(t, { keys: CTRL_C }), { code: 130, isUnchanged: true })
})

t.test('yes starts the node, which logs that the upgrade is final', async t => {
  t.match(await start(t, { keys: 'yes\n' }), { code: 0, text: FINAL, isUnchanged: false })
})

t.test('after the end of input, the node starts when the time is up', async t => {
  t.match(await start(t, { keys: CTRL_D }), { code: 0, text: /No answer.*upgrade is final/s })
})

t.test('a background job is warned, but not asked', async t => {
  const ending = await start(t, { keys: '', isBackground: true })
  t.match(ending, { code: 0, text: /last ran with.*upgrade is final/s })
  t.notMatch(ending.text, QUESTION)
})
