// Resizing, splitting, merging and moving a network in use, over HTTP and from the command line. Its allocations
// survive.

import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { type Harness, harnessStarter } from '../harness.js'

const start = harnessStarter()
const PATH = '/api/v1/networks'

async function createNetworkInUse(harness: Harness): Promise<void> {
  await harness.call('POST', PATH, { cidr: '10.0.0.0/24', description: 'Office' })
  for (const ip of ['10.0.0.5', '10.0.0.70'])
    await harness.call('POST', '/api/v1/allocations', {
      network_id: 'net-1',
      ip,
      hostname: `at-${ip}`,
    })
}

/** Each allocated address with the id of its network. */
async function allocated(harness: Harness) {
  const { json } = await harness.call('GET', '/api/v1/allocations')
  return json.map(({ ip, network_id }: { ip: string; network_id: string }) => `${ip} ${network_id}`)
}

t.test('a network in use is resized, split, merged and moved', async t => {
  const harness = await start(t)
  await createNetworkInUse(harness)
  const larger = await harness.call('POST', `${PATH}/net-1/resize`, { cidr: '10.0.0.0/23' })
  t.match(larger, { status: 200, json: { id: 'net-1', cidr: '10.0.0.0/23' } }, larger.text)
  await harness.call('POST', `${PATH}/net-1/resize`, { cidr: '10.0.0.0/24' })

  const parts = await harness.call('POST', `${PATH}/net-1/split`, { prefix_length: 26 })
  t.match(parts.json, [
    { id: 'net-1', cidr: '10.0.0.0/26', description: 'Office' },
    { cidr: '10.0.0.64/26', description: 'Office' },
    { cidr: '10.0.0.128/26' },
    { cidr: '10.0.0.192/26' },
  ])
  const ids = parts.json.map(({ id }: { id: string }) => id)
  t.strictSame(await allocated(harness), ['10.0.0.5 net-1', `10.0.0.70 ${ids[1]}`])

  const whole = await harness.call('POST', `${PATH}/net-1/merge`, { with: ids.slice(1) })
  t.match(whole, { status: 200, json: { id: 'net-1', cidr: '10.0.0.0/24' } }, whole.text)
  await harness.call('POST', '/api/v1/vrfs', { name: 'guest' })
  const moved = await harness.call('POST', `${PATH}/net-1/move`, { vrf: 'guest' })
  t.match(moved, { status: 200, json: { id: 'net-1', vrf: 'guest' } }, moved.text)
  t.strictSame(await allocated(harness), ['10.0.0.5 net-1', '10.0.0.70 net-1'])
})

t.test(
  'a change that is invalid or would orphan an address is refused, without effect',
  async t => {
    const harness = await start(t)
    await createNetworkInUse(harness)
    const resize = (cidr: string) => harness.call('POST', `${PATH}/net-1/resize`, { cidr })
    t.match(await resize('10.0.0.0/26'), { status: 409, json: { error: /10\.0\.0\.70/ } })
    t.match(await resize('10.0.0.0/99'), { status: 400 })
    t.match(await harness.call('POST', `${PATH}/net-1/split`, { prefix_length: 20 }), {
      status: 400,
    })
    t.match(await harness.call('POST', `${PATH}/net-1/merge`, { with: ['net-9'] }), { status: 404 })
    t.match(await harness.call('POST', `${PATH}/net-1/move`, { vrf: 'nowhere' }), { status: 404 })
    t.match((await harness.call('GET', `${PATH}/net-1`)).json, {
      cidr: '10.0.0.0/24',
      vrf: 'default',
    })
  },
)

t.test('ipam network resize, split, merge, move', async t => {
  const harness = await start(t)
  await createNetworkInUse(harness)
  await harness.call('POST', '/api/v1/vrfs', { name: 'guest' })
  const network = async (...args: string[]) => {
    const { out, err } = await ipam(['network', ...args], { IPAM_SERVER: harness.url })
    return out + err
  }
  t.match(await network('resize', '10.0.0.0/24', '10.0.0.0/23'), /is 10\.0\.0\.0\/23 now/)
  t.match(await network('split', 'net-1', '24'), /Split into 10\.0\.0\.0\/24, 10\.0\.1\.0\/24/)
  t.match(await network('merge', '10.0.0.0/24', '10.0.1.0/24'), /10\.0\.0\.0\/23 \(net-1\)/)
  t.match(await network('move', 'net-1', 'guest'), /in VRF guest/)
})
