// `ipam edit` with several hosts changes all of them or none.
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

t.test('ipam edit takes several hosts', async t => {
  const { harness } = await startImportServer(t)
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  const json = async (line: string): Promise<unknown> =>
    JSON.parse((await cli(`${line} --json`)).out)
  await cli('network add 10.0.0.0/24')
  for (const name of ['web-1', 'web-2', 'gone']) await cli(`allocate -n 10.0.0.0/24 -H ${name}`)
  await cli('release gone')
  await cli('reservation add 10.0.0.9')

  t.match(await cli('edit web-1 web-2 10.0.0.9 10.0.0.1 --owner ben'), {
    code: 0,
    out: /^10.0.0.1 changed.\n10.0.0.2 changed.\n10.0.0.9 changed.\n$/,
  })
  t.match(await json('edit web-1 10.0.0.9 -d shop'), [
    { hostname: 'web-1', assigned_to: 'ben', description: 'shop' },
    { assigned_to: 'ben', description: 'shop' },
  ])
  t.match(await json('edit web-1 web-1 -d shop'), { length: 1 }, 'several names give a list')

  for (const [line, code, err] of [
    ['web-1 alloc-3 --owner eve', 1, /alloc-3 was refused, so nothing was done/],
    ['web-1 nobody --owner eve', 1, /nobody/],
    ['web-1 web-2 --owner eve -H web', 2, /is for one host/],
    ['web-1 web-2 --owner eve --mac 02:00:00:00:00:01', 2, /is for one host/],
    ['10.0.0.9 web-1 --owner eve --reason spare', 2, /web-1 is allocated/],
  ] as const)
    t.match(await cli(`edit ${line}`), { code, err }, line)
  t.match(await json('edit web-1 -d store'), { assigned_to: 'ben' }, 'one name gives an object')
})
