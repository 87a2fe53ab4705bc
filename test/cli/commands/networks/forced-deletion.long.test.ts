// Closing a site that has DHCP leases with the CLI, against a real HTTP server.
import type { Test } from 'tap'
import { Harness } from '../../../http/harness.js'
import { lease, promise, serve, withMac } from '../../../ledger/dhcp-commands.js'
import { range } from '../../../ledger/range-commands.js'
import { network } from '../../../ledger/world.js'
import { ipam } from '../../../support/command-line.js'
import { StoreGateway } from '../../../support/store-gateway.js'
import { t } from '../../../support/tap.js'

const DELETE = 'site delete bonn --with-contents'

/** Bonn has one lease, and a static client in a nested network. */
async function startBonn(t: Test, version?: number) {
  const gateway = await StoreGateway.open(':memory:', version)
  gateway.timeMs = Date.now()
  const harness = await new Harness(gateway).start()
  t.teardown(() => gateway.store.close())
  t.teardown(() => harness.server.close())
  for (const command of [
    network('10.0.0.0/24', { tags: ['site=bonn'] }),
    network('10.0.0.0/28'),
    range(1, '10.0.0.100', '10.0.0.109'),
    serve(1, { rangeIds: [1] }),
    withMac(7, '10.0.0.7', { networkId: 2 }),
    promise(2, 7, 7200),
    withMac(8, '10.0.0.20'),
    lease(1, '10.0.0.100', { hostname: 'laptop' }),
  ])
    t.ok(gateway.apply(command).ok, command.type)
  const check = async (line: string, code: number, text: RegExp): Promise<string> => {
    const run = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
    t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
    return run.out + run.err
  }
  return { url: harness.url, check }
}

t.test('each refusal names only the steps that are still to do', async t => {
  const { url, check } = await startBonn(t)
  for (const line of [DELETE, `${DELETE} --dry-run`]) {
    await check(
      line,
      1,
      /2 addresses .*10.0.0.100 \(laptop\), 10.0.0.7 .*"ipam dhcp disable 10.0.0.0\/24".*--force/,
    )
    await check(
      `${line} --force`,
      1,
      /scope of 10.0.0.0\/24 first.*"ipam dhcp disable 10.0.0.0\/24"\.$/m,
    )
  }
  for (const step of ['disable', 'off']) {
    await check(`dhcp ${step} net-1`, 0, /2 leases will run out, counting 1 static client\./)
    t.notMatch(await check(DELETE, 1, /Wait until .*add --force/), /disable/i)
  }
  const remove = (path: string) => fetch(`${url}/api/v1/${path}`, { method: 'DELETE' })
  t.has(await (await remove('sites/bonn?with_contents=true')).json(), {
    reason: 'lease-in-the-way',
    cidr: '10.0.0.0/24',
    ip: '10.0.0.100',
    lease_count: 2,
    leases: [{ ip: '10.0.0.100', hostname: 'laptop' }, { ip: '10.0.0.7' }],
    enabled_scope_count: 0,
  })
  t.equal((await remove('networks/net-1?force=true')).status, 400)
  await check('network delete net-1 --force', 2, /needs --with-contents/)
  await check('site delete bonn --force', 1, /add --with-contents/)
  for (const line of [DELETE, 'network delete net-1 --with-contents']) {
    const out = await check(`${line} --force`, 0, /frees 2 addresses/)
    await check(/ipam (undo \d+)/.exec(out)?.[1] ?? '', 0, /./)
    await check('dhcp leases net-1', 0, /10.0.0.100 .*laptop/)
  }
})

t.test('force is neither offered nor accepted until the upgrade is final', async t => {
  const { check } = await startBonn(t, 19)
  t.notMatch(await check(DELETE, 1, /If DHCP is still enabled/), /force/)
  await check('dhcp disable net-1', 0, /2 leases/)
  await check(`${DELETE} --force --dry-run`, 1, /upgraded.*Nothing was changed/)
})
