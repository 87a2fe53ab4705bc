// The judge's command lines. They are those of test/fixtures/recorded-outputs.txt, which has one for each command.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'lossless-json'
import { readSteps } from '../cli/recorded-outputs-file.js'
import type { CommandLine, Format } from './command-line.js'
import type { Site } from './site.js'
import { SPARSE_LINES } from './sparse-rows.js'

/** They would make a real node dial other machines. */
const CHANGES_MEMBERS = /^cluster (add|replace|remove|keep|promote|demote|transfer) /
const SHEET = 'network,ip,hostname\n10.50.0.0/24,10.50.0.5,old-1\nfd00:50::/64,fd00:50::5,old-2\n'
const LISTS = /^(\w+ ){0,2}(list|show|stats|leases|hosts)\b/

/** What a real node can be told of the recording's events. Without the others, both builds refuse some lines. */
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
export async function runRecordedLines(commandLine: CommandLine, format: Format): Promise<void> {
  const { site } = commandLine
  writeFileSync(join(site.setting.directory, 'plan.csv'), SHEET)
  await site.addUser('manager', 'manager')
  await site.addUser('reader', 'user')
  /** The revisions that the recording has, and those of the same lines here. */
  const revisions = new Map<string, string>()
  for (const step of readSteps()) {
    const line = step.line.slice(2)
    if (step.line.startsWith('~')) await events[line]?.(site)
    if (!step.line.startsWith('$') || CHANGES_MEMBERS.test(line)) continue
    const hasFormats = step.results.has('csv')
    if (!hasFormats && format === 'csv') continue
    // It waits until the index has caught up, which the command line does not.
    if (line.startsWith('search')) await site.send('admin', 'GET /api/v1/search?q=web')
    const typed = line.replace(/(?<=^undo |^watch --from )\d+/, old => revisions.get(old) ?? '1')
    const result = await commandLine.ask(line, hasFormats ? format : null, typed)
    const recorded = revisionIn(step.results.get('json')?.out)
    if (!revisions.has(recorded)) revisions.set(recorded, revisionIn(stringify(result)))
  }
}

function revisionIn(json = ''): string {
  return /"revision":"?(\d+)/.exec(json)?.[1] ?? '1'
}

/**
 * Runs the lines that only list, on a full node. The columns of a CSV follow from its rows, so the allocations come in
 * several orders.
 */
export async function runListingLines(commandLine: CommandLine): Promise<void> {
  const recorded = readSteps()
    .filter(({ results }) => results.has('csv'))
    .map(({ line }) => line.slice(2))
    .filter(line => LISTS.test(line))
  const sorted = ['ip', '-ip', 'hostname', '-hostname'].map(key => `list --all --sort ${key}`)
  for (const line of new Set([...recorded, ...sorted, ...SPARSE_LINES]))
    await commandLine.ask(line, 'csv')
}
