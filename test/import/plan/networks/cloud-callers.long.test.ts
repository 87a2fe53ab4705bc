// The reservations for cloud networks, as callers of the REST API meet them.
import { type Ask, inDefault, listed, startScoped } from '../../../http/access/scoped.js'
import type { StoreGateway } from '../../../support/store-gateway.js'
import { t } from '../../../support/tap.js'

function vpcs(...cidrs: readonly string[]): string {
  return JSON.stringify({ Vpcs: cidrs.map((CidrBlock, at) => ({ VpcId: `vpc-${at}`, CidrBlock })) })
}

/** Starts the apply or undo, and does the leader's job. @returns the import afterwards */
async function run(gateway: StoreGateway, ask: Ask, id: string, action: 'apply' | 'undo') {
  await ask(`POST imports/${id}/${action}`)
  for (;;) {
    const [running] = gateway.store.reads.imports.running(1)
    if (running === undefined) return (await ask(`GET imports/${id}`)).json
    gateway.apply({ type: 'import.advance', uid: id, part: running.part, step: running.step })
  }
}

t.test('a container that is created later skips the VPC, until the undo', async t => {
  const { gateway, admin, make } = await startScoped(t)
  const { id } = (await admin('POST imports', vpcs('172.16.0.0/20', '172.17.0.0/20'))).json
  await run(gateway, admin, id, 'apply')
  const container = await make('networks', { cidr: '172.16.0.0/12' })
  const nextFree = async (): Promise<string> =>
    (await make('networks', { parent: container.id, prefix_length: 20 })).cidr
  t.equal(await nextFree(), '172.16.16.0/20')
  const [, edited] = await listed(admin, 'reservations', 'id')
  t.equal((await admin(`PATCH reservations/${edited}`, { reason: 'Keep this' })).status, 200)
  t.same(await listed(admin, `imports/${id}/rows?would_stay=true`, 'value'), ['172.17.0.0/20'])
  t.match(await run(gateway, admin, id, 'undo'), { state: 'undone', kept: 1 })
  t.equal(await nextFree(), '172.16.0.0/20')
})

t.test('no row of a team member is refused for a reservation that she may not make', async t => {
  const { gateway, anna, make, grant } = await startScoped(t, 'view')
  for (const name of ['vpc-0', 'vpc-1', 'vpc-2', 'vpc-3']) {
    await make('vrfs', { name })
    await make('grants', { user: 'anna', level: 'manage', scope: { vrf: name } })
  }
  await make('vrfs', { name: 'hidden' })
  for (const cidr of ['10.3.0.0/16', '10.4.0.0/16']) await make('networks', { cidr })
  grant(inDefault('10.3.0.0/16'), 'allocate')
  const quota = { user: 'anna', level: 'allocate', addresses_max: 5 }
  await make('grants', { ...quota, scope: { cidr: '10.4.0.0/16' } })
  const file = vpcs('10.1.8.0/24', '10.3.0.0/24', '10.4.0.0/24', '10.5.0.0/24')
  const { id } = (await anna('POST imports', file)).json
  t.match(await run(gateway, anna, id, 'apply'), { summary: { add: 5, refused: 0 } })
  t.same(await listed(anna, `imports/${id}/rows?result=left-out`, 'value'), [
    '10.1.8.0/24',
    '10.4.0.0/24',
    '10.5.0.0/24',
  ])
  for (const vrf of ['hidden', 'missing'])
    t.match((await anna(`POST imports?vrf=${vrf}`, file)).json.summary, { add: 0, refused: 0 })
})
