// Builds one page of search results from two sorted lists: regions (networks), which are in memory, and hosts, which
// are read from the search index.

/** Returns up to `limit` hosts, starting at offset `skip`. */
export type HostList<Host> = (skip: number, limit: number) => Promise<readonly Host[]>
export type MergeSources<Region, Host> = {
  /** All regions, or enough for the page. */
  readonly regions: readonly Region[]
  readonly hostsAt: HostList<Host>
  /** Negative if the region comes first. Never zero. */
  readonly compare: (region: Region, host: Host) => number
}

export async function mergedPage<Region, Host>(
  lists: MergeSources<Region, Host>,
  { skip, limit }: { readonly skip: number; readonly limit: number },
): Promise<(Region | Host)[]> {
  const { regions, hostsAt, compare } = lists
  const skippedRegions = await countSkippedRegions(lists, skip)
  const hosts = await hostsAt(skip - skippedRegions, limit)
  const page: (Region | Host)[] = []
  let [regionIndex, hostIndex] = [skippedRegions, 0]
  while (page.length < limit) {
    const [nextRegion, nextHost] = [regions[regionIndex], hosts[hostIndex]]
    if (nextRegion === undefined && nextHost === undefined) break
    const isRegionNext =
      nextHost === undefined || (nextRegion !== undefined && compare(nextRegion, nextHost) < 0)
    if (isRegionNext) regionIndex += 1
    else hostIndex += 1
    page.push((isRegionNext ? nextRegion : nextHost) as Region | Host)
  }
  return page
}

/** Counts the regions among the first `skip` merged rows, by binary search. */
async function countSkippedRegions<Region, Host>(
  { regions, hostsAt, compare }: MergeSources<Region, Host>,
  skip: number,
): Promise<number> {
  let [low, high] = [0, Math.min(skip, regions.length)]
  while (low < high) {
    const middle = (low + high) >>> 1
    const firstUnskippedRegion = regions[middle] as Region
    const [lastSkippedHost] = await hostsAt(skip - middle - 1, 1)
    if (lastSkippedHost !== undefined && compare(firstUnskippedRegion, lastSkippedHost) > 0)
      high = middle
    else low = middle + 1
  }
  return low
}
