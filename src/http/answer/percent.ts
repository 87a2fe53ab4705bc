// Percentages of exact counts.

/** @returns part ÷ whole in percent, one decimal, halves rounded up; 0 when the whole is 0. */
export function percentTenths(part: bigint, whole: bigint): number {
  return rounded(part, whole, 1000n) / 10
}

/** Like `percentTenths`, with two decimals. */
export function percentHundredths(part: bigint, whole: bigint): number {
  return rounded(part, whole, 10_000n) / 100
}

/** part ÷ whole × `scale`, rounded. Rounding never gives 0 % or 100 %: those appear only when they are exact. */
function rounded(part: bigint, whole: bigint, scale: bigint): number {
  if (whole === 0n || part === 0n) return 0
  const nearest = (part * scale * 2n + whole) / (whole * 2n)
  if (nearest === 0n) return 1
  return Number(nearest === scale && part < whole ? scale - 1n : nearest)
}
