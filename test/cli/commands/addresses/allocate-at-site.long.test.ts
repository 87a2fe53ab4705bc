// Choosing a range by its site, and the network settings that `allocate` and `who` show in a terminal.
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

const TERMINAL = { isTerminal: false, columns: 200 }
const SETTINGS =
  /network: +10.2.0.0\/23 \(netmask 255.255.254.0\)\n *gateway: +10.2.0.1\n *vlan: +30\n *site: +s2\n/

t.test('a site chooses among ranges, and only a terminal shows the settings', async t => {
  const { harness } = await startImportServer(t)
  const cli = (line: string, terminal?: typeof TERMINAL) =>
    ipam(line.split(' '), { IPAM_SERVER: harness.url }, terminal)
  for (const site of [1, 2]) {
    await cli(`network add 10.${site}.0.0/16 --site s${site}`)
    await cli(`network add 10.${site}.0.0/23 --vlan 30 --gateway first`)
    await cli(`range add 10.${site}.0.20-29 --name printers`)
  }
  const allocate = 'allocate --range printers'
  t.match(await cli(allocate), { code: 1, err: /several ranges.*--site/ })
  t.match(await cli(`${allocate} --vlan 30`), { code: 1, err: /several ranges/ })
  t.match(await cli(`${allocate} --site s3`), { code: 1, err: /in a network with site s3/ })
  t.match((await cli(`${allocate} --site s2`)).out, /^10.2.0.20 allocated as alloc-\d+\.\n$/)
  for (const line of [`${allocate} --parent net-3`, 'who 10.2.0.20', 'who 10.2.0.99']) {
    t.match((await cli(line, TERMINAL)).out, SETTINGS, line)
    t.notMatch((await cli(line)).out, /netmask/)
    t.notMatch((await cli(`${line} --json`, TERMINAL)).out, /netmask/)
  }
  t.match(await cli('who 192.0.2.1', TERMINAL), { code: 0, out: /nobody\.\n$/ })
})
