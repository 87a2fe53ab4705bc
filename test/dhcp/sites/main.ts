// Judges any file by hand: main.ts FILE [--old-server [eth1=]10.0.0.1/24]… [--name ns.example.com=10.0.0.53]…
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Lab } from '../lab.js'
import { hear } from './judge.js'
import { NewServer } from './new-server.js'
import { describe, names, silentDifferences } from './verdict.js'

const several = { type: 'string', multiple: true } as const
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'old-server': several, name: several },
})
const [file] = positionals
if (file === undefined) throw new Error('name a configuration of dhcpd, Kea or dnsmasq')
const site = {
  file,
  oldServer: values['old-server'] ?? [],
  names: Object.fromEntries((values.name ?? []).map(pair => pair.split('='))),
}

const lab = await Lab.open(mkdtempSync(join(tmpdir(), 'ipam-judge-')))
let node: NewServer | undefined
try {
  node = await NewServer.open(lab)
  const losses = await node.import(site)
  await node.takeOver()
  const hearing = await hear(node, site)
  const silent = silentDifferences(hearing, losses)
  const named = hearing.differences.filter(one => !silent.includes(one))
  const unseen = losses.filter(loss => !named.some(one => names(loss, one, hearing)))
  const lines = [
    ...describe(named, hearing).map(line => `named   ${line}`),
    ...unseen.map(({ statement, clients, parts }) => `unseen  ${statement} (${clients}: ${parts})`),
    ...describe(silent, hearing).map(line => `SILENT  ${line}`),
    `${hearing.visitors.length} clients, ${hearing.served.length} served by both`,
  ]
  process.stdout.write(`${lines.join('\n')}\n`)
  process.exitCode = silent.length > 0 ? 1 : 0
} finally {
  node?.close()
  await lab.close()
  rmSync(lab.directory, { recursive: true })
}
