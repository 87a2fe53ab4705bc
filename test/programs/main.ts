// Compares any two builds: node --import tsx test/programs/main.ts OLD/dist/bin/ipam.js NEW/dist/bin/ipam.js
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { judge } from './judge.js'

const [old, now] = process.argv.slice(2)
if (old === undefined || now === undefined) {
  console.error('Give the dist/bin/ipam.js of the old build, and that of the new one.')
  process.exit(2)
}

const directory = mkdtempSync(join(tmpdir(), 'ipam-judge-'))
const builds = { old: resolve(old), new: resolve(now) }
const { breaks, corrected, stale, unknown, judged } = await judge(builds, directory)
rmSync(directory, { recursive: true })

for (const [word, lines] of Object.entries({ unknown, corrected, STALE: stale, BREAK: breaks }))
  for (const line of lines) console.log(`${word} ${line}`)
console.log(
  `${judged.size} steps judged, ${unknown.length} unknown to the old build; ${breaks.length} breaks, ${corrected.length} corrected`,
)
process.exitCode = breaks.length + stale.length > 0 ? 1 : 0
