const SUPERSCRIPT = '⁰¹²³⁴⁵⁶⁷⁸⁹'
/** A network that lacks a few addresses still counts as its power of two. */
const EXPONENT_TOLERANCE = 0.01

/** The nearest power of two, such as "2⁷²", or "≈2³³" if it is not close. */
export function asPowerOfTwo(value: number | bigint): string {
  const exact = Math.log2(Number(value))
  const exponent = Math.round(exact)
  const digits = Array.from(String(exponent), digit => SUPERSCRIPT[Number(digit)]).join('')
  return `${Math.abs(exact - exponent) < EXPONENT_TOLERANCE ? '' : '≈'}2${digits}`
}
