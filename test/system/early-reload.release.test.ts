// Sends SIGHUP at exact points of startup: a preloaded script signals its own process just after a given file is read.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, temporaryDirectory } from './cluster-of-three.js'

const PRELOAD = `
const fs = require('node:fs')
const { readFileSync } = fs
let isSent = false
fs.readFileSync = (path, ...rest) => {
  const content = readFileSync(path, ...rest)
  if (isSent || !String(path).endsWith(process.env.SIGNAL_AFTER)) return content
  isSent = true
  fs.writeFileSync(process.env.IPAM_SECRET_FILE, 'the secret after the signal')
  process.kill(process.pid, 'SIGHUP')
  return content
}
`

async function start(t: Test, signalAfter: string, flags: readonly string[] = []): Promise<Daemon> {
  const directory = temporaryDirectory(t)
  const preload = join(directory, 'preload.cjs')
  const secretFile = join(directory, 'cluster.secret')
  writeFileSync(preload, PRELOAD)
  writeFileSync(secretFile, 'the secret before the signal', { mode: 0o600 })
  const address = `127.0.0.1:${(await freePorts(1))[0]}`
  const daemon = new Daemon({
    url: `http://${address}`,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'data'), '--listen', address, ...flags],
    environment: { IPAM_SECRET_FILE: secretFile, SIGNAL_AFTER: signalAfter },
  })
  killOnTeardown(t, [daemon])
  daemon.start(['--require', preload])
  return daemon
}

t.test('SIGHUP while the program loads ends a check, but not a node', async t => {
  const check = await start(t, 'commands.cjs', ['--check'])
  t.equal(await check.exited(), 'SIGHUP')
  const node = await start(t, 'commands.cjs')
  await node.ready()
  t.equal(await node.end('SIGTERM'), 0)
})

t.test('SIGHUP between reading the secret and opening the node is not lost', async t => {
  const node = await start(t, 'node.cjs')
  await node.ready()
  await node.end('SIGTERM')
  t.match(logOf(node), /"isMainNew":true.*new secrets in use/)
})
