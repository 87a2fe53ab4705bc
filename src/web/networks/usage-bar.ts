// Draws a network's address range as a bar, dark where taken. Uses one CSS gradient instead of DOM elements.

import { parseAddress } from './cidr'
import { childBlocksOf } from './tree/gaps'
import { childCountOf, type Network, type TreeNode } from './tree/tree'

/** Colour intensity of a nearly empty segment, in per cent. */
const INTENSITY_MIN = 14
const HEX_MAX = 15

/** A network with addresses shows how full each segment is, any other where its children are. */
export function gradientOf(branch: TreeNode): string {
  const { network } = branch
  const stops: string[] = []
  const paint = (from: number, to: number, fullness: number): void => {
    const colour = `color-mix(in srgb, var(--used) ${INTENSITY_MIN + fullness * (100 - INTENSITY_MIN)}%, transparent)`
    stops.push(`transparent ${from}%`, `${colour} ${from}% ${to}%`, `transparent ${to}%`)
  }
  if (network.strip === '') {
    const percent = (address: bigint): number =>
      (Number(address - network.start) / Number(network.end - network.start)) * 100
    for (const child of childBlocksOf(branch)) {
      const from = percent(child.start)
      // At least 0.6 % wide, so tiny children stay visible.
      paint(from, Math.max(percent(child.end), from + 0.6), 1)
    }
  } else {
    // `strip` has one hex digit per segment, from 0 (empty) to f (full).
    for (const [index, digit] of [...network.strip].entries()) {
      const fullness = Number.parseInt(digit, 16) / HEX_MAX
      const segmentWidth = 100 / network.strip.length
      if (fullness > 0) paint(index * segmentWidth, (index + 1) * segmentWidth, fullness)
    }
  }
  return stops.length === 0 ? 'none' : `linear-gradient(90deg, ${stops.join(', ')})`
}

/** Rounds as the CLI rounds the API's tenths of a per cent: never to 0 % or 100 % unless that is exact. */
export function percentText(percent: number): string {
  const tenths = Math.round(percent * 10) / 10
  if (percent > 0 && tenths < 1) return '<1 %'
  return `${Math.min(percent < 100 ? 99 : 100, Math.round(tenths))} %`
}

/** A background layer that marks the network's ranges. */
export function rangesGradientOf({ ranges, start, end }: Network): string {
  const percent = (ip: string, offset: bigint): number =>
    (Number((parseAddress(ip)?.value ?? start) + offset - start) / Number(end - start)) * 100
  const stops = ranges.map(({ first, last }) => {
    const from = percent(first, 0n)
    const to = percent(last, 1n)
    return `transparent ${from}%, var(--block-soft) ${from}% ${to}%, transparent ${to}%`
  })
  return stops.length === 0 ? 'none' : `linear-gradient(90deg, ${stops.join(', ')})`
}

/** The free addresses that decide how soon the network is full. */
export const addressesLeft = (network: Network): number =>
  network.percentOutsideRanges === null ? network.free : network.freeOutsideRanges

const NEARLY_FULL_PERCENT = 85

/** Point-to-point links and single addresses are meant to be full, so they are never flagged. */
export function isNearlyFull(branch: TreeNode): boolean {
  const { version, length, percent, percentOutsideRanges } = branch.network
  if (percentOutsideRanges !== null) return true
  const isLink = (version === 4 ? 32 : 128) - length <= 2
  return childCountOf(branch) === 0 && !isLink && percent >= NEARLY_FULL_PERCENT
}
