// Formats a duration for display in a single unit.

const units = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const

/** Rounds to the largest unit that fits at least twice: `3650 d`, `10 h`, `12 min`, `40 s`. */
export function roughDuration(durationMs: number): string {
  const found = units.find(([, unitMs]) => Math.abs(durationMs) >= 2 * unitMs)
  const [unit, unitMs] = found ?? ['s', 1000]
  return `${Math.round(Math.abs(durationMs) / unitMs)} ${unit}`
}
