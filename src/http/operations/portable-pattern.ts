// Patterns as the OpenAPI document publishes them. Generated clients compile them with their own language's engine:
// Python's has no Unicode properties, and Go's cannot look ahead.

const LEADING_LOOKAHEAD = /^\^\(\?[=!][^()]*\)/
/** Control characters and unpaired surrogates. Only the first can be written for every engine. */
const NO_CONTROLS = '[^\\p{Cc}\\p{Cs}]'
const PORTABLE_NO_CONTROLS = '[^\\x00-\\x1f\\x7f-\\x9f]'
/** Special groups, and escapes that some engine lacks, or for which it accepts fewer characters. */
const NOT_PORTABLE = /\(\?[^:]|\\[pPukcsSbBDW1-9]/

/** @returns a pattern that accepts all that the given one does, and maybe more; undefined if there is none to publish */
export function portablePattern(pattern: string): string | undefined {
  const wider = pattern
    .replace(LEADING_LOOKAHEAD, '^')
    .replaceAll(NO_CONTROLS, PORTABLE_NO_CONTROLS)
  return NOT_PORTABLE.test(wider) ? undefined : wider
}
