// Runs a command much as a container of our image would: as user 1000 without capabilities, on a read-only root that
// has the system's programs and `ipam`. Bubblewrap makes the namespaces; by default, the network is the machine's.
import { spawn, spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

export type ContainerOptions = {
  readonly command: readonly string[]
  /** Added to that of the image. */
  readonly environment: { readonly [name: string]: string }
  /** Arguments of bwrap, such as `--bind FROM TO`. */
  readonly mounts: readonly string[]
  /** The root of the built release to run. By default, this checkout. */
  readonly release?: string
  /** A process whose network namespace the container joins. */
  readonly networkPid?: number
}

export type Container = {
  /** Standard error so far. */
  log(): string
  readonly ended: Promise<{ readonly code: number | null; readonly output: Buffer }>
  kill(): Promise<unknown>
  /** Sends SIGTERM to the command, and waits until it has exited. */
  stop(): Promise<unknown>
}

const ISOLATION = '--unshare-user --uid 1000 --gid 1000 --cap-drop ALL --die-with-parent'.split(' ')
const SYSTEM_FOLDERS = ['/usr', '/bin', '/lib', '/lib64']

/** A reason to skip the test, or false. */
export function cannotRunContainers(): string | false {
  const { status } = spawnSync('bwrap', [...ISOLATION, '--ro-bind', '/', '/', 'true'])
  return status === 0 ? false : 'bubblewrap is not installed, or may not make namespaces'
}

/** It is killed when the test ends. */
export function startContainer(t: Test, options: ContainerOptions): Container {
  const launcher = join(temporaryDirectory(t), 'ipam')
  writeFileSync(launcher, '#!/bin/sh\nexec node /opt/ipam/dist/bin/ipam.js "$@"\n', { mode: 0o755 })
  const environment = {
    PATH: '/opt/bin:/usr/bin:/usr/sbin:/bin',
    ...imageEnvironment(),
    ...options.environment,
  }
  const { networkPid, release = projectRoot() } = options
  const enterNetwork =
    networkPid === undefined ? [] : ['nsenter', `--target=${networkPid}`, '--net']
  const child = spawn('env', [
    ...enterNetwork,
    'bwrap',
    ...ISOLATION,
    ...SYSTEM_FOLDERS.flatMap(folder => ['--ro-bind-try', folder, folder]),
    ...['--ro-bind', release, '/opt/ipam'],
    // With its whole prefix, where it may have libraries.
    ...['--ro-bind', dirname(dirname(process.execPath)), '/opt/node'],
    ...['--symlink', `/opt/node/bin/${basename(process.execPath)}`, '/opt/bin/node'],
    ...['--ro-bind', launcher, '/opt/bin/ipam', '--ro-bind', '/proc', '/proc'],
    ...['--dev', '/dev', '--dir', '/tmp', ...options.mounts],
    ...['--remount-ro', '/', '--chdir', '/', '--clearenv'],
    ...Object.entries(environment).flatMap(pair => ['--setenv', ...pair]),
    ...options.command,
  ])
  const output: Buffer[] = []
  let log = ''
  child.stdout.on('data', bytes => output.push(bytes))
  child.stderr.on('data', bytes => {
    log += bytes
  })
  const ended: Container['ended'] = new Promise(resolve =>
    child.once('close', code => resolve({ code, output: Buffer.concat(output) })),
  )
  const kill = () => {
    child.kill('SIGKILL')
    return ended
  }
  const stop = () => {
    if (child.exitCode !== null || child.signalCode !== null) return ended
    // Bubblewrap does not forward signals.
    const commandPid = Number(spawnSync('ps', ['-o', 'pid=', '--ppid', String(child.pid)]).stdout)
    if (commandPid > 0) process.kill(commandPid, 'SIGTERM')
    return ended
  }
  t.teardown(async () => {
    await kill()
    if (!t.passing()) t.comment(log)
  })
  return { log: () => log, ended, kill, stop }
}

/** The variables that the image sets. */
export function imageEnvironment(): { [name: string]: string } {
  const dockerfile = readFileSync(join(projectRoot(), 'deploy', 'docker', 'Dockerfile'), 'utf8')
  const [, line = ''] = /^ENV (.*)$/m.exec(dockerfile) ?? []
  return Object.fromEntries(line.split(' ').map(pair => pair.split('=')))
}
