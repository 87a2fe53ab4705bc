// Patterns as the OpenAPI document publishes them. Generated clients compile them with their own language's engine:
// Python's has no Unicode properties, and Go's cannot look ahead.

const LEADING_LOOKAHEAD = /^\^\(\?[=!][^()]*\)/
/** Control characters and unpaired surrogates. Only the first can be written for every engine. */
const NO_CONTROLS = '[^\\p{Cc}\\p{Cs}]'
const PORTABLE_NO_CONTROLS = '[^\\x00-\\x1f\\x7f-\\x9f]'
/** Special groups, and escapes that some engine lacks, or for which it accepts fewer characters. */
const NOT_PORTABLE = /\(\?[^:]|\\[pPukcsSbBDW1-9]/
/** A group with a range of repetitions, such as `(,\d{1,15}){0,199}`. */
const REPEATED_GROUP = /(\([^()]*\))\{(\d+),(\d+)\}/g
/** Go refuses a pattern whose nested repetition counts multiply to more than this. */
const REPETITIONS_MAX = 1000

/** @returns a pattern that accepts all that the given one does, and maybe more; undefined if there is none to publish */
export function portablePattern(pattern: string): string | undefined {
  const wider = pattern
    .replace(LEADING_LOOKAHEAD, '^')
    .replaceAll(NO_CONTROLS, PORTABLE_NO_CONTROLS)
    .replace(REPEATED_GROUP, portableRepetition)
  return NOT_PORTABLE.test(wider) ? undefined : wider
}

/** Removes the group's upper limit if it is too high for Go. The server still enforces that limit. */
function portableRepetition(whole: string, group: string, min: string, max: string): string {
  const innerCounts = group.match(/\d+(?=,?\})/g)?.map(Number) ?? []
  const repetitions = Math.max(1, ...innerCounts) * Number(max)
  return repetitions > REPETITIONS_MAX ? `${group}{${min},}` : whole
}
