// Judges any build by hand: main.ts [--program dist/bin/ipam.js] [--server dhcpd|kea] [--order leases,forward,…]…
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { ipamProgram } from '../support/processes.js'
import { hearOldServers, OLD_SERVERS, type OldServer } from './old-servers.js'
import { moveToNode } from './real-node.js'
import { MANUAL_ORDER, ORDERS_WITH_PACKETS, type Part } from './site.js'
import { differences } from './story.js'

const { values } = parseArgs({
  options: {
    program: { type: 'string' },
    server: { type: 'string' },
    order: { type: 'string', multiple: true },
  },
})
const program = resolve(values.program ?? ipamProgram())
const server = (values.server ?? 'dhcpd') as OldServer
if (!(server in OLD_SERVERS)) throw new Error('the server is dhcpd or kea')
const orders = values.order?.map(text => text.split(',') as Part[]) ?? ORDERS_WITH_PACKETS
if (orders.flat().some(part => !MANUAL_ORDER.includes(part)))
  throw new Error(`an order is made of ${MANUAL_ORDER}`)

const home = mkdtempSync(join(tmpdir(), 'ipam-judge-'))
try {
  const { files, transcript } = await hearOldServers(server, join(home, server))
  for (const [at, order] of orders.entries()) {
    const options = { directory: join(home, `order-${at}`), program }
    const ours = await moveToNode(
      order.flatMap(part => files[part]),
      options,
    )
    const lines = differences(transcript, ours)
    const sum = `${order}: ${Object.keys(ours).length} answers, ${lines.length} differ`
    process.stdout.write(`${[...lines, sum].join('\n')}\n`)
    if (lines.length > 0) process.exitCode = 1
  }
} finally {
  rmSync(home, { recursive: true })
}
