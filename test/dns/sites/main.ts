// Judges any zone files by hand: main.ts FILE[=ORIGIN]… [--networks with|without]
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { askBind, hear, type Testimony } from './judge.js'
import { findingsOf } from './verdict.js'
import { readZone } from './zone.js'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { networks: { type: 'string' } },
})
const ways = ['with', 'without'].filter(way => way === (values.networks ?? way))
if (positionals.length === 0 || ways.length === 0)
  throw new Error('usage: main.ts FILE[=ORIGIN]… [--networks with|without]')
const zones = await Promise.all(
  positionals.map(text => text.split('=')).map(([file = '', origin]) => readZone({ file, origin })),
)

const home = mkdtempSync(join(tmpdir(), 'ipam-judge-'))
let testimony: Testimony | undefined
try {
  testimony = await askBind(home, zones)
  for (const way of ways) {
    const options = { directory: join(home, way), hasNetworks: way === 'with' }
    const findings = findingsOf(await hear(testimony, zones, options))
    const named = findings.filter(({ remark }) => remark !== null)
    const silent = findings.filter(({ remark }) => remark === null)
    const lines = [
      ...named.map(({ text, remark }) => `named   ${text} (${remark})`),
      ...silent.map(({ text }) => `SILENT  ${text}`),
      `${way} networks: ${testimony.questions.length} questions, ${named.length} named, ${silent.length} silent`,
    ]
    process.stdout.write(`${lines.join('\n')}\n`)
    if (silent.length > 0) process.exitCode = 1
  }
} finally {
  await testimony?.bind.stop()
  rmSync(home, { recursive: true })
}
