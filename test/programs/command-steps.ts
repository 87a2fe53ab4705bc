// Runs the lines of command-lines.txt with one build's command line.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'lossless-json'
import type { CommandLine, Format } from './command-line.js'
import { hasOption, readSteps } from './command-lines.js'
import type { Site } from './site.js'

const SHEET = 'network,ip,hostname\n10.50.0.0/24,10.50.0.5,old-1\nfd00:50::/64,fd00:50::5,old-2\n'
const LISTS = /^(\w+ ){0,2}(list|show|stats|leases|hosts)\b/

const events: { readonly [event: string]: (site: Site) => Promise<unknown> } = {
  'a client takes a lease': site =>
    site.ask('POST /api/v1/allocations', {
      ip: '10.1.0.100',
      hostname: 'pc-1',
      mac_address: '02:00:00:00:01:64',
      ttl_hours: 1,
    }),
  'two scans, a day apart': site =>
    site.ask('POST /api/v1/sightings', {
      scanned: ['10.3.0.0/24'],
      sightings: [6, 7, 8, 9].map(host => ({
        ip: `10.3.0.${host}`,
        mac_address: `02:00:00:00:03:0${host}`,
        source: 'neighbor',
      })),
    }),
}

/** Runs every line on an empty node. */
export async function runAllLines(commandLine: CommandLine, format: Format): Promise<void> {
  const { site } = commandLine
  writeFileSync(join(site.setting.directory, 'plan.csv'), SHEET)
  await site.addUser('manager', 'manager')
  await site.addUser('reader', 'user')
  const revisionsByName = new Map<string, string>()
  let lastResult: object | null = null
  for (const { kind, line } of readSteps()) {
    if (kind === '~') await happen(line, site)
    if (kind === '=') revisionsByName.set(line, revisionIn(lastResult))
    if (kind !== '$') continue
    const hasFormats = await hasOption(line, '--output')
    if (!hasFormats && format === 'csv') continue
    // It waits until the index has caught up, which the command line does not.
    if (line.startsWith('search')) await site.send('admin', 'GET /api/v1/search?q=web')
    const typed = line.replace(/\S+/g, word => revisionsByName.get(word) ?? word)
    lastResult = await commandLine.ask(line, hasFormats ? format : null, typed)
  }
}

async function happen(event: string, site: Site): Promise<void> {
  const run = events[event]
  if (run === undefined) throw new Error(`There is no event "${event}".`)
  await run(site)
}

function revisionIn(result: object | null): string {
  const json = stringify(result) ?? ''
  const revision = /"revision":"?(\d+)/.exec(json)?.[1]
  if (revision === undefined) throw new Error(`There is no revision in ${json}.`)
  return revision
}

/** Runs the lines that only list, on a full node. */
export async function runListingLines(commandLine: CommandLine): Promise<void> {
  const listing = readSteps().filter(({ kind, line }) => kind === '$' && LISTS.test(line))
  const sorted = ['ip', '-ip', 'hostname', '-hostname'].map(key => `list --all --sort ${key}`)
  for (const line of new Set([...listing.map(({ line }) => line), ...sorted]))
    await commandLine.ask(line, 'csv')
}
