// Stops referring to a server, often gives its address, name or MAC to another host, and then brings the old value back.
// Random commands seldom do these three things to one value.
import type { Command } from '../../../../src/ledger/index.js'
import { deleteWithContents } from '../../deletion-commands.js'
import { setScope } from '../../dhcp-scopes.js'
import { updateSubnet } from '../../office.js'
import { allocate, network, release, restore } from '../../world.js'
import { editZone, zone } from '../../zone-commands.js'
import type { Draw } from '../draw.js'
import { planUndo } from './product-plans.js'

const ZONE = 'reassigned.test'
const SERVER = '10.77.0.5'
const OTHER = '10.77.0.6'
const MAC = '02:00:00:77:00:01'

/** Each command must be applied before the next one is drawn. */
export async function* reassignmentStory(newDraw: () => Draw): AsyncGenerator<Command> {
  const draw = newDraw()
  const newest = (): number => draw.reads.changesBefore(null, 1)[0]?.entityId ?? 0
  yield zone(ZONE, { networks: ['10.77.0.0/23'] })
  yield network('10.77.0.0/28', { holdHours: 0 })
  const serversId = newest()
  yield network('10.77.1.0/28', { holdHours: 0 })
  const clientsId = newest()
  yield setScope(serversId, [])
  yield { ...allocate(serversId, { ip: SERVER }, { hostname: 'server' }), facts: { mac: MAC } }
  const serverId = newest()

  const withServer = setScope(clientsId, [], { dnsServers: [SERVER] })
  yield* draw.oneOf<Command[][]>(
    [withServer, setScope(clientsId, [])],
    [withServer, deleteWithContents(clientsId)],
    [updateSubnet(serversId, { gateway: SERVER }), updateSubnet(serversId, { gateway: null })],
    [editZone(ZONE, { secondaries: [SERVER] }), editZone(ZONE, { secondaries: [] })],
  )
  const revision = draw.reads.changesBefore(null, 1)[0]?.revision ?? 0
  yield release(serverId)
  const place = { ip: draw.oneOf(SERVER, SERVER, OTHER) }
  const named = { hostname: draw.oneOf('server', 'laptop') }
  yield { ...allocate(serversId, place, named), facts: draw.some({ mac: MAC }) }
  const undo = await planUndo(newDraw(), null, revision)
  if (undo !== null) yield undo
  yield restore(serverId)
}
