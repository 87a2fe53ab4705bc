// Reports the CPU time of a test run by file and by group, so that the tiers stay within their budgets.
import type { Cost, Depth } from './durations.js'
import { GROUPS, groupOf, nameOf } from './tiers.js'

const MINUTE_MS = 60_000

export function fileCostLines(costs: readonly Cost[]): string[] {
  const seconds = (ms: number): string => (ms / 1000).toFixed(2).padStart(8)
  const lines = costs
    .toSorted((a, b) => b.cpuMs - a.cpuMs)
    .map(({ file, cpuMs, wallMs }) => `${seconds(cpuMs)}${seconds(wallMs)}  ${nameOf(file)}`)
  return ['     CPU    wall  seconds by file', ...lines]
}

/** A group's budget only warns; limits.ts enforces the limits of single files. Only the release tier has a budget at full depth. */
export function groupCostLines(costs: readonly Cost[], depth: Depth): string[] {
  return GROUPS.flatMap(({ name, tier, cpuMinutesMax }) => {
    const own = costs.filter(({ file }) => groupOf(file) === name)
    if (own.length === 0) return []
    const minutes = own.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / MINUTE_MS
    const line = `group ${name}: ${own.length} files, ${minutes.toFixed(1)} CPU minutes`
    const hasBudget = depth === 'normal' || tier === 'release'
    const isOver = hasBudget && minutes > cpuMinutesMax
    return isOver ? `${line}; warning: its budget is ${cpuMinutesMax}` : line
  })
}
