// Takes the README's picture: the console of a real cluster of three, with the plan of a small fictional company.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { APIRequestContext, Browser } from 'playwright-core'
import { makeCluster, projectRoot } from '../../support/processes.js'
import { open } from './pages.js'

/** Low, so that the picture fits on the README's first screen, and just wide enough to show every tab. */
const viewport = { width: 1280, height: 476 }

type PlannedNetwork = {
  readonly cidr: string
  readonly description: string
  /** Left out for a network that only holds others. */
  readonly hosts?: { readonly count: number; readonly vlan: number; readonly place: string }
}

const plan: readonly PlannedNetwork[] = [
  { cidr: '10.0.0.0/16', description: 'Data centre Frankfurt' },
  { cidr: '10.0.0.0/24', description: 'Web', hosts: { count: 142, vlan: 110, place: 'FRA' } },
  { cidr: '10.0.1.0/24', description: 'Databases', hosts: { count: 61, vlan: 120, place: 'FRA' } },
  {
    cidr: '10.0.4.0/22',
    description: 'Kubernetes',
    hosts: { count: 968, vlan: 130, place: 'FRA' },
  },
  { cidr: '10.1.0.0/21', description: 'Office Hamburg' },
  { cidr: '10.1.0.0/22', description: 'Wi-Fi', hosts: { count: 655, vlan: 210, place: 'HAM' } },
  { cidr: '10.1.4.0/22', description: 'Desks', hosts: { count: 230, vlan: 220, place: 'HAM' } },
  { cidr: '2001:db8::/48', description: 'Frankfurt, IPv6' },
]

export async function takeReadmePicture(
  browser: Browser,
  ports: { readonly first: number; readonly last: number },
): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-picture-'))
  const daemons = await makeCluster({ directory, nodes: 3, ports })
  try {
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    const url = daemons[0]?.url ?? ''
    const page = await browser.newPage({ viewport, locale: 'en-GB', baseURL: url })
    for (const network of plan) await createNetwork(page.request, network)
    await open(page, { browser, url, nowMs: Date.now() }, '')
    await page.screenshot({ path: join(projectRoot(), 'docs/use/console.png') })
  } finally {
    await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
    rmSync(directory, { recursive: true, force: true })
  }
}

async function createNetwork(
  request: APIRequestContext,
  { cidr, description, hosts }: PlannedNetwork,
): Promise<void> {
  const { id } = await post(request, 'networks', { cidr, description })
  if (!hosts) return
  const gateway = cidr.replace(/0\/\d+$/, '1')
  const site = hosts.place === 'FRA' ? 'frankfurt' : 'hamburg'
  const data = { gateway, vlan_id: hosts.vlan, location: hosts.place, site }
  await request.patch(`/api/v1/networks/${id}`, { data, failOnStatusCode: true })
  await post(request, 'allocations', { network_id: id, count: hosts.count })
}

async function post(
  request: APIRequestContext,
  path: string,
  data: object,
): Promise<{ readonly id?: string }> {
  const response = await request.post(`/api/v1/${path}`, { data, failOnStatusCode: true })
  return (await response.json()) as { id?: string }
}
