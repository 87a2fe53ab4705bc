// What a sheet's subnets and gateways do to networks that are in use already.
import { t } from '../../../support/tap.js'
import { Importer } from '../../importer.js'

t.test('a network that DHCP serves is not divided', async t => {
  const importer = await Importer.start(t)
  importer.import('Subnet\n10.1.0.0/23')
  const { harness } = importer
  await harness.call('PUT', '/api/v1/networks/net-1/dhcp', {})
  t.match(importer.import('IP,Mask\n10.1.1.5,24').rows, [
    { value: '10.1.1.0/24', result: 'left-out', reason: /^DHCP serves 10.1.0.0\/23/ },
    { value: '10.1.1.5', result: 'add' },
  ])
})

t.test('overwriting moves the gateway, and the undo moves it back', async t => {
  const importer = await Importer.start(t)
  importer.import('Subnet,Gateway\n10.1.0.0/24,10.1.0.1')
  const before = await importer.entries()
  importer.import('IP,Name,Gateway\n10.1.0.1,a,10.1.0.9\n10.1.0.9,fw,', { existing: 'overwrite' })
  t.match(await importer.entries('&entries=network,address'), [
    { gateway: '10.1.0.9' },
    { hostname: 'a' },
    { hostname: 'fw' },
  ])
  importer.undo()
  t.same(await importer.entries(), before)
})
