// The ledger's warnings in the rows of an import, through the API and the command line.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { network } from '../../../ledger/world.js'
import { deleteRecord, record, zone } from '../../../ledger/zone-commands.js'
import { temporaryDirectory } from '../../../store/support.js'
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

async function start(t: Test) {
  const { harness, gateway, ask } = await startImportServer(t)
  gateway.apply(network('10.0.0.0/16'))
  gateway.apply(zone('corp.example', { networks: ['10.0.0.0/8'] }))
  const path = join(temporaryDirectory(t), 'hosts.csv')
  const cli = async (line: string, hosts: readonly string[] = []): Promise<string> => {
    writeFileSync(path, ['IP address,Hostname', ...hosts].join('\n'))
    const words = line.split(' ').map(word => (word === 'FILE' ? path : word))
    const { code, out, err } = await ipam(words, { IPAM_SERVER: harness.url })
    t.equal(code, 0, line)
    return out + err
  }
  const lastId = async (): Promise<string> => (await ask('GET', '')).json[0].id
  return { gateway, ask, cli, lastId }
}

t.test("a source's preview and result show the record that a removal leaves behind", async t => {
  const { gateway, cli } = await start(t)
  const hosts = Array.from({ length: 250 }, (_, at) => `10.0.1.${at + 1},h${at}`)
  await cli('import FILE --source git --yes', ['10.0.0.5,web', '10.0.0.6,db'])
  gateway.apply(record('shop', 'A', '10.0.0.5'))
  gateway.apply(record('old', 'A', '10.0.1.250'))
  for (const flag of ['--dry-run', '--yes']) {
    const text = await cli(`import FILE --source git --prune-after 0s ${flag}`, [
      '10.0.0.6,db',
      ...hosts,
    ])
    t.match(text, /remove .* 10.0.0.5 .*The DNS record shop.corp.example still points to 10.0.0.5/)
    t.match(text, /add .* 10.0.1.250 .*The DNS record old.corp.example points to/)
    t.match(text, /Rows with warnings: 2\./)
  }
})

t.test(
  'the warnings of the apply, and then those of the undo, replace the planned ones',
  async t => {
    const { gateway, ask, cli, lastId } = await start(t)
    gateway.apply(record('old', 'A', '10.0.0.5'))
    await cli('import FILE --dry-run', ['10.0.0.5,web', '10.0.0.6,db', '10.0.0.7,mail'])
    const id = await lastId()
    const warned = async (): Promise<unknown> => (await ask('GET', `/${id}/rows?warned=true`)).json
    const row = (value: string, code: string, fields: object) => ({
      value,
      result: 'add',
      reason_parts: [{ code: `warning.${code}`, fields }],
    })
    t.match(await warned(), [row('10.0.0.5', 'record-points-here', { name: 'old.corp.example' })])

    gateway.apply(deleteRecord(1))
    gateway.apply(record('new', 'A', '10.0.0.6'))
    t.match(await cli(`import --apply ${id}`), /warning: address 10.0.0.6: The DNS record new\./)
    t.match(await warned(), { length: 1, 0: row('10.0.0.6', 'record-points-here', {}) })
    t.equal((await ask('GET', `/${id}/rows`)).json[0].reason, null)

    gateway.apply(deleteRecord(2))
    gateway.apply(record('@', 'MX', '10 mail'))
    const warning = /warning: .*The MX record of corp.example still names mail.corp.example/
    t.match(await cli(`import --undo ${id} --dry-run`), warning)
    t.match(await cli(`import --undo ${id}`), warning)
    t.match(await warned(), { length: 1, 0: row('10.0.0.7', 'target-left-behind', { type: 'MX' }) })
  },
)
