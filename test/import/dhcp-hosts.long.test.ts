// Tests how an import plans a static address's own DHCP settings and further MACs.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { type Entry, Importer, type Preview } from './importer.js'

const [A, B, C] = ['02:00:00:00:00:0a', '02:00:00:00:00:0b', '02:00:00:00:00:0c']
const overwrite = { existing: 'overwrite' } as const
const host = {
  entry: 'address',
  vrf: 'default',
  network: '10.0.0.0/24',
  address: '10.0.0.5',
  mac: A,
}
const first = {
  dhcp_host_settings: { dhcp_lease_time: 600, dhcp_dns_servers: '' },
  other_macs: [B],
}
const second = {
  dhcp_host_settings: { dhcp_lease_time: 900, dhcp_boot_file: 'a' },
  other_macs: [C],
}

const fileOf = (fields: Entry) => JSON.stringify({ revision: 1, entries: [{ ...host, ...fields }] })
const said = ({ rows }: Preview) => `${rows.at(-1)?.result}: ${rows.at(-1)?.reason}`

async function start(t: Test, version?: number) {
  const importer = await Importer.start(t, version)
  const has = async (fields: Entry) =>
    t.strictSame(await importer.entries('&entries=address'), [{ ...host, ...fields }])
  return { importer, has, added: said(importer.import(fileOf(first))) }
}

t.test('they are kept, filled, overwritten and cleared, and each is undone', async t => {
  const { importer, has } = await start(t)
  t.match(
    said(importer.preview(fileOf(second), { existing: 'keep' })),
    /^left-out.*dhcp_dns_servers is none here.*other_macs/,
  )
  const filled = {
    ...first,
    dhcp_host_settings: { ...first.dhcp_host_settings, dhcp_boot_file: 'a' },
  }
  for (const [fields, options, expected] of [
    [second, {}, filled],
    [second, overwrite, second],
    [{ ...first, mac: C }, overwrite, { ...first, mac: C }],
    [{ dhcp_host_settings: null, other_macs: null }, overwrite, {}],
  ] as const) {
    importer.import(fileOf(fields), options)
    await has(expected)
    importer.undo()
    await has(first)
  }
  t.match(said(importer.preview(fileOf({ mac: C }), overwrite)), /^left-out.*further MACs here/)
})

t.test('a served host keeps them, and gets the rest of its row', async t => {
  const { importer, has } = await start(t)
  await importer.harness.call('PUT', '/api/v1/networks/net-1/dhcp', {})
  t.match(
    said(importer.import(fileOf({ ...second, owner: 'Ann' }), overwrite)),
    /nothing that DHCP serves/,
  )
  await has({ ...first, owner: 'Ann' })
})

t.test('a mistake in the file is named', async t => {
  const { importer } = await start(t)
  for (const [fields, reason] of [
    [{ dhcp_host_settings: { dhcp_ruoter: 'none' } }, /dhcp_ruoter/],
    [{ dhcp_host_settings: { dhcp_ping_check: false } }, /not a setting of a host/],
    [{ dhcp_host_settings: { dhcp_send_hostname: 'yes' } }, /dhcp_send_hostname: yes/],
    [{ dhcp_host_settings: { dhcp_dns_servers: 'ns1' } }, /dhcp_dns_servers 'ns1' must be an IPv4/],
    [{ other_macs: ['wifi'] }, /wifi/],
  ] as const)
    t.match(importer.preview(fileOf(fields), overwrite).rows, [{ result: 'refused', reason }])
})
