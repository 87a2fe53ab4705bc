import { firstBlock, formatAddress, type Version, widthOf } from './cidr'

const CHOICES_MAX = 12

/** The prefix lengths of aligned blocks that fit in [start, end), largest block first, up to `CHOICES_MAX`. */
export function fittingPrefixLengths(version: Version, start: bigint, end: bigint): number[] {
  const lengths: number[] = []
  for (let length = 1; length <= widthOf(version) && lengths.length < CHOICES_MAX; length++)
    if (firstBlock(version, start, end, length) !== undefined) lengths.push(length)
  return lengths
}

/** The CIDR of the first aligned block of that length in [start, end). */
export function firstBlockCidr(
  version: Version,
  start: bigint,
  end: bigint,
  length: number,
): string {
  return `${formatAddress(version, firstBlock(version, start, end, length) ?? start)}/${length}`
}
