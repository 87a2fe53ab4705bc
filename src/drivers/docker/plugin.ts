// The running Docker plugin: its two sockets, and the work that keeps the cluster in step with the engine.
import { once } from 'node:events'
import { chmodSync, lstatSync, mkdirSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Cluster, type ClusterOptions } from '../cluster.js'
import { connections } from './engine.js'
import { HostAddresses, type HostOptions } from './host-addresses.js'
import { protocolServer, type Report } from './protocol.js'

export type DockerPluginOptions = ClusterOptions & HostOptions & { readonly socket: string }

/** The engine lists an address a moment after it got it. A clean-up waits so long for that, and as long for the next. */
const SETTLE_MS = 30_000
const RECONNECT_MS = 5000

/** Resolves when it listens. It works until the process ends, which is safe at any moment. */
export async function startDockerPlugin(options: DockerPluginOptions, report: Report) {
  const { socket, engineSocket } = options
  const cluster = new Cluster(options)
  const addresses = new HostAddresses(options, cluster)
  // Docker knows a driver by the name of its socket, and asks each only once whether it needs a MAC.
  const drivers = [
    { path: socket, needsMac: true },
    { path: socket.replace(/(\.sock)?$/, '-ipvlan$1'), needsMac: false },
  ]
  for (const { path } of drivers) await makeRoomFor(path)
  for (const { path, needsMac } of drivers) {
    await once(protocolServer(cluster, addresses, { needsMac, report }).listen(path), 'listening')
    chmodSync(path, 0o600)
  }

  void repeat('no clean-up', SETTLE_MS, report, async () => {
    const count = await addresses.cleanUp(() => sleep(SETTLE_MS))
    if (count > 0) report(`addresses let go, as their containers are gone: ${count}`)
  })
  void repeat('no host names', RECONNECT_MS, report, async () => {
    for await (const _ of connections(engineSocket))
      for (const refusal of await addresses.nameAll()) report(`no host name for ${refusal}`)
  })
}

/** A failure that lasts is reported once. */
async function repeat(what: string, pauseMs: number, report: Report, work: () => Promise<void>) {
  for (let previous = ''; ; await sleep(pauseMs)) {
    const failure = await work().then(
      () => '',
      ({ message }: Error) => message,
    )
    if (failure !== '' && failure !== previous) report(`${what} for now: ${failure}`)
    previous = failure
  }
}

/** Removes the socket of a plugin that has ended. */
async function makeRoomFor(socket: string): Promise<void> {
  mkdirSync(dirname(socket), { recursive: true })
  if (!lstatSync(socket, { throwIfNoEntry: false })?.isSocket()) return
  const probe = connect(socket)
  const isServed = await once(probe, 'connect').catch(() => false)
  probe.destroy()
  if (isServed) throw new Error(`another program serves ${socket}`)
  rmSync(socket)
}
