// What somebody relies on ends only by force, and a hold outlives its network (command version 21).
import { undoDeletion } from '../../ledger/deletion-commands.js'
import { setHost } from '../../ledger/dhcp-commands.js'
import { setScope } from '../../ledger/dhcp-scopes.js'
import { take } from '../../ledger/holder-commands.js'
import { subnet } from '../../ledger/office.js'
import { allocate, deleteNetwork, moveHost, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function endings(script: GoldenScript): void {
  const networkId = script.runAndGetId(subnet('100.93.210.0/24', { gateway: '100.93.210.1' }))
  const place = { ip: '100.93.210.5' }
  const sharedId = script.runAndGetId(
    take('router-a', networkId, place, { facts: { shared: true } }),
  )
  script.run(take('router-b', networkId, place))
  script.expectRefusal('address-has-holders', release(sharedId))
  script.run({ ...release(sharedId), force: true })

  const mac = '02:00:00:00:21:01'
  script.run(setScope(networkId, []))
  const hostId = script.runAndGetId({ ...allocate(networkId), facts: { mac } })
  script.run({ type: 'dhcp.promise', id: hostId, key: '01', mac, seconds: 7200 })
  const replacement = setHost(hostId, { mac: '02:00:00:00:21:02' })
  script.expectRefusal('address-promised', replacement)
  script.run({ ...replacement, force: true })

  const move = moveHost(script.runAndGetId(allocate(networkId)), { ip: '100.93.210.1' })
  script.expectRefusal('address-is-gateway', move)
  script.run({ ...move, force: true })

  const heldId = script.runAndGetId(network('100.93.211.0/24', { holdHours: 24 }))
  script.run(release(script.runAndGetId(allocate(heldId))))
  const { revision } = script.tryRun(deleteNetwork(heldId))
  script.restart()
  script.run(undoDeletion(revision))
}
