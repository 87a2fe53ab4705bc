// A whole site moves here from dhcpd or Kea with BIND, in any order of its files, and its clients notice nothing.
import { join } from 'node:path'
import { needsLab } from '../dhcp/lab.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { moveInProcess } from './in-process.js'
import { hearOldServers } from './old-servers.js'
import { moveToNode } from './real-node.js'
import { MANUAL_ORDER, ORDERS_WITH_PACKETS, ordersOf, type Part } from './site.js'
import { differences } from './story.js'

/** All 120 take over a minute for each server. */
const triesAll = process.env.ALL_ORDERS === '1'
const ALL_ORDERS = ordersOf(MANUAL_ORDER)
/** The hosts file meets a host that only a reverse zone has named. */
const PTR_THEN_HOSTS: readonly Part[] = ['reverse', 'hosts', 'forward', 'configuration', 'leases']

function everyNthOrder(n: number): (readonly Part[])[] {
  return triesAll ? ALL_ORDERS : [PTR_THEN_HOSTS, ...ALL_ORDERS.filter((_, at) => at % n === 1)]
}

const CASES = [
  {
    server: 'dhcpd',
    programs: ['dhcpd'],
    inProcess: everyNthOrder(7),
    withPackets: ORDERS_WITH_PACKETS,
  },
  {
    server: 'kea',
    programs: ['kea-dhcp4', 'kea-dhcp-ddns'],
    inProcess: everyNthOrder(23),
    withPackets: [],
  },
] as const

for (const { server, programs, inProcess, withPackets } of CASES)
  t.test(`from ${server} with BIND`, needsLab('named', 'rndc', 'dig', ...programs), async t => {
    const directory = temporaryDirectory(t)
    const { files, transcript } = await hearOldServers(server, join(directory, server))
    const filesOf = (order: readonly Part[]) => order.flatMap(part => files[part])
    t.has(transcript, {
      'A anna.lab.example. at first': 'NOERROR 10.1.0.100',
      'A anna.lab.example. after the releases': 'NXDOMAIN',
      'A anna.lab.example. at last': 'NOERROR 10.1.0.104',
      'PTR 100.0.1.10.in-addr.arpa. at last': 'NOERROR carl.lab.example.',
      'PTR 102.0.3.10.in-addr.arpa. at last': 'NOERROR pool-102.lab.example.',
    })

    const nowMs = Date.now()
    const { plan } = await moveInProcess(t, filesOf(MANUAL_ORDER), nowMs)
    for (const order of inProcess)
      await t.test(`in process: ${order}`, async t => {
        const moved = await moveInProcess(t, filesOf(order), nowMs)
        t.strictSame(differences(transcript, moved.transcript), [])
        t.strictSame(moved.plan, plan)
      })
    await Promise.all(
      withPackets.map(async (order, at) => {
        const options = { directory: join(directory, `order-${at}`), program: ipamProgram() }
        const ours = await moveToNode(filesOf(order), options)
        t.strictSame(differences(transcript, ours), [], `with packets: ${order}`)
      }),
    )
  })
