// Tests how the program exits when its stdout is closed or full (in a child process), and the help command.
import { spawn } from 'node:child_process'
import { openSync } from 'node:fs'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'

/** @param stdout a file descriptor, or 'closed' for a pipe whose reader closes it at once */
function runWithStdout(args: readonly string[], server: string, stdout: number | 'closed') {
  const child = spawn(process.execPath, [ipamProgram(), ...args], {
    env: { IPAM_SERVER: server },
    stdio: ['ignore', stdout === 'closed' ? 'pipe' : stdout, 'pipe'],
  })
  child.stdout?.destroy()
  let err = ''
  child.stderr?.on('data', text => {
    err += text
  })
  return new Promise<{ code: number | null; err: string }>(resolve => {
    child.once('close', code => resolve({ code, err }))
  })
}

t.test(
  'a closed or full stdout ends the program with the right exit code and no stack trace',
  async t => {
    const { url } = await startHarness(t)
    t.same(await runWithStdout(['network', 'list'], url, 'closed'), { code: 0, err: '' })
    const full = await runWithStdout(['network', 'list'], url, openSync('/dev/full', 'w'))
    t.equal(full.code, 1)
    t.match(full.err, /^error: the output cannot be written: ENOSPC.*\n$/)
  },
)

t.test('help works for nested commands', async t => {
  t.match(await ipam(['help', 'network', 'add']), {
    code: 0,
    out: /Usage: ipam network add.*--parent/s,
  })
  t.match(await ipam(['help', 'release']), { code: 0, out: /id-or-ip/ })
  t.match(await ipam(['network', 'help', 'add']), { code: 0, out: /Usage: ipam network add/ })
  t.match(await ipam(['help']), { code: 0, out: / network .* version /s })
  // `__names` is a hidden command that only the shell completion scripts use.
  t.notMatch((await ipam(['help'])).out, '__names')
  t.match(await ipam(['help', 'network', 'ad']), { code: 2, err: /no command network ad/ })
  t.match(await ipam(['netwrk']), { code: 2, err: /Did you mean network/ })
})
