// Compares two transcripts, and sorts the differences into breaks and listed corrections.
import { differences } from './compare.js'
import type { Correction } from './corrections.js'
import type { Transcript } from './transcript.js'

export type Finding = { readonly step: string; readonly difference: string }

export type Verdict = {
  readonly breaks: readonly string[]
  readonly corrected: readonly string[]
  /** The reasons of listed corrections that did not occur. */
  readonly stale: readonly string[]
}

/** @param label stands before each step */
export function findingsOf(old: Transcript, now: Transcript, label = ''): Finding[] {
  return [...old.results].flatMap(([step, result]) => {
    const start = `${step} | `
    const found = now.results.has(step)
      ? differences(result, now.results.get(step), start).map(line => line.slice(start.length))
      : ['the step no longer occurs']
    return found.map(difference => ({ step: label + step, difference }))
  })
}

/** @param release the old build's version; the corrections of others count for nothing */
export function verdictOf(
  findings: readonly Finding[],
  corrections: readonly Correction[],
  release: string,
): Verdict {
  const listed = corrections.filter(correction => correction.release === release)
  const isListed = (finding: Finding) => listed.some(correction => covers(correction, finding))
  const lineOf = ({ step, difference }: Finding) => `${step} | ${difference}`
  return {
    breaks: findings.filter(finding => !isListed(finding)).map(lineOf),
    corrected: findings.filter(isListed).map(lineOf),
    stale: listed
      .filter(correction => !findings.some(finding => covers(correction, finding)))
      .map(({ reason }) => reason),
  }
}

function covers(correction: Correction, { step, difference }: Finding): boolean {
  return correction.step.test(step) && correction.difference.test(difference)
}
