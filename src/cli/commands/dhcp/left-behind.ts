// Prints what another DHCP server did and we would not, for `ipam import` and for the take-over. Nothing is cut.
import type { Api } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'

/** In the order in which they are printed. */
const headings: Record<Api.LeftBehind['kind'], string> = {
  restriction: 'Restrictions that are not carried over',
  'no-router': 'Clients that get no router',
  difference: 'Differences from the old server',
}

export function isGrave({ kind }: Api.LeftBehind): boolean {
  return kind !== 'difference'
}

/** Empty for an empty list. */
export function leftBehindText(all: readonly Api.LeftBehind[]): string {
  const lines = Object.entries(headings).flatMap(([kind, heading]) => {
    const ofKind = all.filter(entry => entry.kind === kind)
    return ofKind.length === 0 ? [] : [`${heading} (${ofKind.length}):`, ...byEffect(ofKind), '']
  })
  return lines.map(line => `${escapeControls(line)}\n`).join('')
}

function byEffect(entries: readonly Api.LeftBehind[]): string[] {
  const groups = new Map<string, Api.LeftBehind[]>(entries.map(({ effect }) => [effect, []]))
  for (const entry of entries) groups.get(entry.effect)?.push(entry)
  return [...groups].flatMap(([effect, group]) => [`  ${effect}`, ...group.flatMap(linesOf)])
}

function linesOf({ file, row, statement, networks, hosts }: Api.LeftBehind): string[] {
  const place = [file, row === null ? null : `line ${row}`].filter(Boolean).join(', ')
  const source = [place, statement].filter(Boolean).join(': ')
  const where = networks?.length === 0 ? '' : `(in ${networks?.join(', ') ?? 'all networks'})`
  return [
    `    ${[source, where].filter(Boolean).join('  ')}`,
    ...hosts.map(({ name, mac, ip }) => `      ${[name, mac, ip].filter(Boolean).join(' ')}`),
  ]
}
