// Tests --holder and `ipam holder` against a real HTTP server.

import { startHarness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

t.test('a pipeline that runs twice prints the same, and lets go by name', async t => {
  const harness = await startHarness(t)
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  await cli('network add 10.20.0.0/16')
  await cli('pool create links 10.30.0.0/24')
  await cli('number create vlans vlan 100 199')
  await cli('rtrd create targets rt 65000 1 9')
  for (const [line, out] of [
    [
      'network add --parent 10.20.0.0/16 --prefix-length 24',
      'Network 10.20.0.0/24 added as net-3.',
    ],
    ['allocate -n 10.20.0.0/24', '10.20.0.1 allocated as alloc-1.'],
    ['pool allocate links 30', '10.30.0.0/30 allocated from links.'],
    ['number allocate vlans', '100 allocated from vlans.'],
    ['rtrd allocate targets', '65000:1 allocated from targets.'],
  ] as const) {
    const holder = `shop/${line.split(' ')[0]}`
    for (const err of ['', `${holder} had it already.\n`])
      t.has(await cli(`${line} --holder ${holder}`), { code: 0, out: `${out}\n`, err }, line)
  }
  t.has(await cli('pool allocate links 30'), { code: 0, err: '' }, '200 alone is no repeat')
  t.match(await cli('holder list shop/n'), {
    out: /^HOLDER.*\nshop\/network +10\.20\.0\.0\/24 +10\.20\.0\.0\/24 .*\nshop\/number +100 +vlans .*\n$/,
  })
  for (const out of [
    'shop/number no longer holds 1 allocation.\n',
    'shop/number has nothing to release.\n',
  ])
    t.has(await cli('release --holder shop/number --pool vlans'), { code: 0, out })
  t.has(await cli('holder list --pool vlans'), { out: 'No holders found.\n' })

  await cli('allocate --ip 10.20.0.254 --holder a --shared')
  t.has(await cli('allocate --ip 10.20.0.254 --holder b'), { code: 0, err: '' })
  const joined = JSON.parse((await cli('allocate --ip 10.20.0.254 --holder c -o json')).out)
  t.has(await cli(`release ${joined.id} --holder c`), { out: 'c no longer holds 1 allocation.\n' })
  t.has(await cli('release 10.20.0.254 --holder a --dry-run'), {
    out: 'a would no longer hold:\n  10.20.0.254\nNothing was changed.\n',
  })
  t.has(await cli('release 10.20.0.254 --holder a'), { out: 'a no longer holds 1 allocation.\n' })
  t.match(JSON.parse((await cli('list --ip 10.20.0.254 -o json')).out), [{ holders: ['b'] }])
  for (const line of ['release', 'release 10.20.0.1 --pool vlans', 'release --holder b --vrf x'])
    t.has(await cli(line), { code: 2 }, line)
})
