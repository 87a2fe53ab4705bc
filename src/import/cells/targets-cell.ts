// Reads a cell that lists route targets.
import { canonicalRouteValue, parseRouteValue } from '../../lib/index.js'

const NO_TARGETS = /^(?:[-–—]+|n\/?a|none|null|keine?)$/i
/** Scripts also write the brackets and quotes of a list. */
const SEPARATORS = /[\s\p{Cf},;|/&+、[\]{}"'‘’“”]+/u

/** `targets` are in their canonical spelling. `others` are the parts of the cell that are not route targets. */
export function readTargets(text: string): { targets: string[]; others: string[] } {
  const parts = (NO_TARGETS.test(text) ? '' : text)
    .normalize('NFKC')
    .replace(/(?<=\d) ?: ?(?=\d)/g, ':')
    .split(SEPARATORS)
    .filter(part => !/^(?:and|und)?$/i.test(part))
  return {
    targets: parts.filter(part => parseRouteValue(part) !== null).map(canonicalRouteValue),
    others: parts.filter(part => parseRouteValue(part) === null),
  }
}
