// One node, a router and a machine that scans, in the namespaces of a lab.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client } from '../../src/client/index.js'
import type { Host } from '../dhcp/host.js'
import type { Lab } from '../dhcp/lab.js'
import { ipamProgram } from '../support/processes.js'

export const ROUTER = '10.1.0.1'
export type Site = {
  /** 10.1.0.11 on wire a. It runs the node too. */
  readonly scanner: Host
  readonly client: Client
  /** The words that run `ipam scan`. */
  command(args: string): string[]
  /** @param before variables, and then a program that runs the rest */
  scan(args: string, before?: readonly string[]): Promise<{ code: number | null; output: string }>
}

export async function openSite(lab: Lab): Promise<Site> {
  const [{ host: scanner, url }] = await lab.startNodes({}, 1)
  const program = [process.execPath, ipamProgram(), '--server', url, 'scan']
  const command = (args: string) => [...program, ...args.split(' ')]
  const scan: Site['scan'] = async (args, before = []) => {
    const running = scanner.start(['env', `HOME=${lab.directory}`, ...before, ...command(args)])
    return { code: await running.exited, output: running.output() }
  }
  return { scanner, client: new Client({ servers: [url] }), command, scan }
}

/** Makes the router answer for all addresses of the CIDRs. */
export function addDevices(lab: Lab, cidrs: readonly string[]): Promise<void> {
  return lab.router.ip(...cidrs.map(cidr => `route add local ${cidr} dev lo`))
}

export async function startSnmpd(lab: Lab, settings: readonly string[]): Promise<void> {
  const file = join(lab.directory, 'agent.conf')
  writeFileSync(file, `${settings.join('\n')}\n`)
  const variables = ['MIBS=', `SNMP_PERSISTENT_DIR=${join(lab.directory, 'snmp')}`]
  const words = ['snmpd', '-f', '-Lo', '-C', '-c', file, `udp:${ROUTER}:161`]
  const agent = lab.router.start(['env', ...variables, ...words])
  while (!agent.output().includes('NET-SNMP version')) {
    if (agent.child.exitCode !== null) throw new Error(`snmpd has ended: ${agent.output()}`)
    await sleep(50)
  }
}
