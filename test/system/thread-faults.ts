// Faults that hit only one thread of a real daemon.
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { Daemon } from '../support/processes.js'
import { until } from './until.js'

/** The other functions here need a daemon that was prepared with this one. */
export function withThreadFaults({ options }: Daemon): Daemon {
  const preload = new URL('./thread-faults-preload.js', import.meta.url)
  preload.searchParams.set('prefix', options.logFile)
  return new Daemon({
    ...options,
    nodeArgs: [...(options.nodeArgs ?? []), '--import', preload.href],
  })
}

/** Resolves once the main thread is blocked. It stays so until `releaseMainThread`, while the other threads run. */
export async function blockMainThread(daemon: Daemon): Promise<void> {
  const { logFile } = daemon.options
  writeFileSync(`${logFile}.block`, '')
  daemon.signal('SIGUSR2')
  await until(`the main thread of ${daemon.url} is blocked`, () => existsSync(`${logFile}.blocked`))
}

export function releaseMainThread({ options }: Daemon): void {
  rmSync(`${options.logFile}.blocked`)
}

/** Whether the running process has started a Raft thread. */
export function hasRaftThread({ options, pid }: Daemon): boolean {
  return existsSync(`${options.logFile}.raft-thread-${pid}`)
}

/** The Raft thread fails once, shortly after this call. */
export function failRaftThread({ options }: Daemon, how: 'throws' | 'exits'): void {
  // The rename keeps the thread from reading a file that is still empty.
  writeFileSync(`${options.logFile}.draft`, how)
  renameSync(`${options.logFile}.draft`, `${options.logFile}.fail`)
}
