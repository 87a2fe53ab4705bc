// A scope has one set of settings, but the old server may have others for each pool and host.
import { clause } from '../../clauses/clause.js'
import type { LostHost } from '../../loss.js'
import { isBootKey } from './carry-boot.js'
import type { Lose } from './losses.js'
import { isBar, isSameChain, isSameValue, type Settings, winnerOf } from './settings.js'

/**
 * The subnet's settings, with those on which all pools agree that are open to anybody. If there is no such pool, the
 * others only fill in what is missing, and only if the subnet has no hosts, which would get that too.
 */
export function settingsOfScope(
  subnet: Settings,
  pools: readonly Settings[],
  hasHosts: boolean,
): Settings {
  const open = pools.filter(pool =>
    [...pool].every(([key, [first]]) => subnet.has(key) || first?.lost?.kind !== 'restriction'),
  )
  const voters = open.length > 0 || hasHosts ? open : pools
  const agreed = [...(voters[0] ?? [])].filter(
    ([key, chain]) =>
      !isBar(key) &&
      (open.length > 0 || !subnet.has(key)) &&
      voters.every(pool => isSameChain(chain, pool.get(key))),
  )
  return new Map([...subnet, ...agreed])
}

/** Lists where a pool, or a host that cannot have settings, got something else than it will. */
export function loseDifferences(
  own: Settings,
  scope: Settings,
  who: 'some' | LostHost,
  lose: Lose,
  effect = clause(who === 'some' ? 'row-loss-some' : 'row-loss-host'),
): void {
  for (const key of new Set([...own.keys(), ...scope.keys()])) {
    const [chain = [], common = []] = [own.get(key), scope.get(key)]
    if (isSameChain(chain, common)) continue
    const [usual, ours] = [winnerOf(chain), winnerOf(common)]
    // The scope lists its own conditions, but for those that choose a boot file.
    const listed = new Set(isBootKey(key) ? [] : common.map(({ source }) => source))
    const others = chain.filter(one =>
      one === usual && !isBootKey(key)
        ? !isSameValue(one, ours) && (one.lost || one.value !== null || ours?.value)
        : !common.includes(one) && !listed.has(one.source),
    )
    for (const { source, parts, lost } of others) lose(source, { effect, ...lost, parts }, who)
    const gained = isBootKey(key) ? common.at(-1) : usual === undefined ? ours : undefined
    if (others.length === 0 && gained?.value)
      lose(gained.source, { effect: clause('row-loss-all'), parts: gained.parts }, who)
  }
}
