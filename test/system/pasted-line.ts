// Runs a line of `ipam cluster init` or `join`, as the manual or the console shows it, for a node on this machine.
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, freePorts, ipamProgram } from '../support/processes.js'
import { killOnTeardown } from './cluster-of-three.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

/** `ipam` is `node dist/bin/ipam.js` in a checkout. */
export const DEFINE_IPAM = `ipam() { "${process.execPath}" "${ipamProgram()}" "$@"; }`

/** Browsers block some ports, such as 10080. */
const PORTS = { first: 22_000, last: 22_999 }

export type PastedNode = { readonly daemon: Daemon; readonly printed: string }

/** Adds the flags for a machine without the service, and starts the node with the line that is printed. */
export async function pasteLine(t: Test, line: string, directory: string): Promise<PastedNode> {
  const [port, raftPort] = await freePorts(2, PORTS)
  const command = line.replace(/ *(--address \S+)? *(#.*)?$/, '')
  const flags = `--address 127.0.0.1 --port ${port} --raft-port ${raftPort} --dir ${directory}`
  const { exitCode, printed, errors } = await runBash(`${DEFINE_IPAM}; ${command} ${flags}`)
  const [, args] = /^ *ipam serve (.*)$/m.exec(printed) ?? []
  if (exitCode !== 0 || args === undefined) throw new Error(`${command}: ${printed}${errors}`)
  const url = `https://127.0.0.1:${port}`
  const daemon = new Daemon({ url, logFile: `${directory}.log`, args: args.split(' ') })
  killOnTeardown(t, [daemon])
  daemon.start()
  // `Daemon.ready` does not trust the cluster's CA.
  const curl = `curl -sf --cacert ${join(directory, 'ca.pem')} ${url}/readyz`
  await until(`${url} is ready`, async () => (await runBash(curl)).exitCode === 0)
  return { daemon, printed }
}
