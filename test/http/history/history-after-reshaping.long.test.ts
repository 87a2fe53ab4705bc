// The history of an address on each surface that shows it, after its network was moved or reshaped.
import type { Test } from 'tap'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const IP = '10.8.0.200'

/** Allocates and edits the address in that VRF, and reads its history in between, so that the index has followed. */
async function start(t: Test, vrf: string) {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const office = await startOffice(t, {}, new Harness(gateway))
  const token = await office.token('admin')
  const send = async (path: string, body: object = {}, method = 'POST') => {
    const { status, text } = await office.callWithToken(token, method, `/api/v1${path}`, body)
    if (status >= 300) throw new Error(`${path}: ${text}`)
  }
  const read = async (path: string) => (await office.callWithToken(token, 'GET', path)).json
  const actionsOf = (entries: readonly { action: string }[]) => entries.map(({ action }) => action)
  const history = async (vrf: string) =>
    actionsOf(await read(`/api/v1/addresses/${IP}/history?vrf=${vrf}`))
  const officeHistory = async () => actionsOf((await read(`/api/ips/${IP}/history`)).data)
  await send('/vrfs', { name: 'lab' })
  await send('/networks', { cidr: '10.8.0.0/24', vrf })
  await send('/allocations', { network_id: 'net-1', ip: IP })
  await history(vrf)
  await send('/allocations/alloc-1', { hostname: 'db' }, 'PATCH')
  return { send, history, officeHistory }
}

t.test('the history goes with a network into another VRF, and back', async t => {
  const { send, history, officeHistory } = await start(t, 'default')
  await send('/networks/net-1/move', { vrf: 'lab' })
  t.same(await history('lab'), ['ip_moved', 'ip_updated', 'ip_allocated'])
  t.same(await history('default'), [])
  await send('/networks', { cidr: '10.8.0.0/16' })
  t.same(await officeHistory(), [])
  await send('/networks/net-1/move', { vrf: 'default' })
  t.same(await officeHistory(), ['move', 'move', 'update', 'allocate'])
  t.same(await history('lab'), [])
})

t.test('the history goes with an address that is restored into another VRF', async t => {
  const { send, history, officeHistory } = await start(t, 'lab')
  await send('/allocations/alloc-1/release')
  await send('/networks/net-1/move', { vrf: 'default' })
  t.same(await history('lab'), ['ip_released', 'ip_updated', 'ip_allocated'])
  await send('/allocations/alloc-1/restore')
  t.same(await history('default'), ['ip_restored', 'ip_released', 'ip_updated', 'ip_allocated'])
  t.same((await officeHistory()).slice(1), ['release', 'update', 'allocate'])
  t.same(await history('lab'), [])
})

t.test('the history is whole after a split, a merge and a new inner network', async t => {
  const { send, history, officeHistory } = await start(t, 'default')
  await send('/networks/net-1/split', { prefix_length: 25 })
  await send('/networks/net-1/merge', { with: ['net-2'] })
  await send('/networks', { cidr: '10.8.0.192/26' })
  const moves = (action: string) => [action, action, action]
  t.same(await history('default'), [...moves('ip_moved'), 'ip_updated', 'ip_allocated'])
  t.same(await officeHistory(), [...moves('move'), 'update', 'allocate'])
})

t.test('the history of a gateway goes with its network', async t => {
  const { send, history } = await start(t, 'default')
  await send('/allocations/alloc-1/release')
  await send('/networks/net-1', { gateway: IP }, 'PATCH')
  const [gatewaySet, ...ofFormerHolder] = await history('default')
  await send('/networks/net-1/move', { vrf: 'lab' })
  t.same(await history('lab'), [gatewaySet, gatewaySet])
  t.same(await history('default'), ofFormerHolder)
})
