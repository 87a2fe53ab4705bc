// What an import stores and says, as short lines that a test can compare.
import type { Test } from 'tap'
import { type Entry, Importer } from './importer.js'

/** `before` is imported first. `stored` has the entries that are new or changed, `told` the reasons, kept addresses and notes. */
export type Case = {
  readonly name: string
  readonly before?: string
  readonly file: string
} & Outcome
type Outcome = { readonly stored: readonly string[]; readonly told: readonly string[] }

const USUAL_REASON = /^(?:for addresses that lie in no network yet|there is no .* yet)$/

export async function outcomeOf(
  t: Test,
  { before, file }: Pick<Case, 'before' | 'file'>,
): Promise<Outcome> {
  const importer = await Importer.start(t)
  if (before !== undefined) importer.import(before)
  const old = (await importer.entries()).map(lineOf)
  const { rows, notes, kept } = importer.import(file)
  const reasons = rows.flatMap(({ value, result, reason }) =>
    reason === null || USUAL_REASON.test(reason) ? [] : `${result} ${value}: ${reason}`,
  )
  const stored = (await importer.entries()).map(lineOf).filter(line => !old.includes(line))
  return { stored, told: [...reasons, ...kept.map(({ ip }) => `kept ${ip}`), ...notes] }
}

export function testOutcomes(t: Test, cases: readonly Case[]): void {
  for (const { name, stored, told, ...files } of cases)
    t.test(name, async t => t.strictSame(await outcomeOf(t, files), { stored, told }))
}

function lineOf({ entry, address, network, ...others }: Entry): string {
  const fields = Object.entries(others)
    .filter(([, value]) => value !== 'default')
    .map(([name, value]) => `${name}=${JSON.stringify(value).replaceAll('"', '')}`)
  return [entry, address, address && network && 'in', network, ...fields].filter(Boolean).join(' ')
}
