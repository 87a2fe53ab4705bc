// Which addresses of a subnet a rule can name: the pieces of each pool, and those of hosts that have no MAC.
import { RULES_MAX } from '../../../lib/index.js'
import { contains } from '../../cells/cidr-cell.js'
import { asHoles, piecesOf, type RawRange } from '../scopes.js'
import { ROUTER } from './carry.js'
import type { Pin, Pool } from './carry-pools.js'
import { named } from './conditions.js'
import { identityOf } from './guests.js'
import { addressesIn } from './option-values.js'
import { isBar, isDenial, type Settings, winnerOf } from './settings.js'
import type { FileHost } from './static-addresses.js'

type Subnet = {
  readonly cidr: string
  readonly unusable: readonly string[]
  readonly exclusions: readonly RawRange[]
  readonly settings: Settings
}

const SPLITS_MAX = 1_000_000

/** The pieces are the ranges that the import makes, so that the same file shows no difference after the take-over. */
export function addressesOf(
  { cidr, unusable, exclusions, settings }: Subnet,
  pools: readonly { readonly ranges: readonly RawRange[]; readonly settings: Settings }[],
  hosts: readonly { readonly host: FileHost; settings(): Settings }[],
): { pools: Pool[]; pins: Pin[] } {
  const router = addressesIn(winnerOf(settings.get(ROUTER))?.value ?? '').slice(0, 1)
  const statics = hosts.flatMap(({ host: { ip, mac } }) => (mac === null ? [] : String(ip)))
  const taken = new Set([...unusable, ...router, ...statics])
  const pins: Pin[] = []
  for (const { host, settings: read } of hosts) {
    const ip = String(host.ip)
    if (taken.has(ip)) continue
    taken.add(ip)
    if (pins.length > RULES_MAX) continue
    const own = read()
    const isDenied = [...own].some(
      ([key, chain]) => isDenial(key) && !settings.has(key) && chain.at(-1)?.lost,
    )
    const when = named(host.name ?? ip, identityOf(host))
    if (!isDenied) pins.push({ host, when, spans: [`${ip}-${ip}`], settings: own })
  }
  if (!pools.some(pool => [...pool.settings.keys()].some(isBar)))
    return { pins, pools: pools.map(({ settings }) => ({ settings, spans: [] })) }
  // Each range passes all holes. A span that covers several pieces stands for them too.
  const isFew =
    pools.flatMap(({ ranges }) => ranges).length * (taken.size + exclusions.length) <= SPLITS_MAX
  const holes = !isFew
    ? []
    : asHoles([...exclusions, ...[...taken].map(ip => ({ row: 0, first: ip, last: ip }))])
  const spansOf = (ranges: readonly RawRange[]) =>
    ranges
      .filter(({ first, last }) => contains(cidr, first) && contains(cidr, last))
      .flatMap(range => piecesOf(range, holes).map(({ first, last }) => `${first}-${last}`))
  return {
    pins,
    pools: pools.map(({ ranges, settings }) => ({ settings, spans: spansOf(ranges) })),
  }
}
