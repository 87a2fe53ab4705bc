// Terminal colours, and when to use them.
import { styleText } from 'node:util'
import type { Environment } from '../context.js'

/** Each function colours its text, or returns it unchanged if colours are off. */
export type Paint = {
  readonly good: (text: string) => string
  readonly bad: (text: string) => string
  readonly faint: (text: string) => string
  readonly strong: (text: string) => string
}

const unchanged = (text: string) => text
export const noPaint: Paint = {
  good: unchanged,
  bad: unchanged,
  faint: unchanged,
  strong: unchanged,
}

/** Colours are off with NO_COLOR (no-color.org), on a dumb terminal, or without a terminal. */
export function paintFor(isTerminal: boolean, { NO_COLOR, TERM }: Environment): Paint {
  if (!isTerminal || NO_COLOR || TERM === 'dumb') return noPaint
  // Skip Node's own check for a terminal, which was already done above.
  const options = { validateStream: false }
  const colour = (name: Parameters<typeof styleText>[0]) => (text: string) =>
    styleText(name, text, options)
  return {
    good: colour('green'),
    bad: colour('red'),
    faint: colour('gray'),
    strong: colour('bold'),
  }
}
