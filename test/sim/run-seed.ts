// Each seed runs three simulations. ClockSimulation tests leases under wrong clocks and suspended machines, Simulation
// is the main one, with reliable disks, and RestoreSimulation restores disks from older backups.
import { RestoreSimulation } from './put-back/put-back-simulation.js'
import { type SeedReport, Totals } from './report.js'
import { Simulation } from './simulation.js'
import { ClockSimulation } from './wrong-clocks/clock-simulation.js'

/** Stops at the first simulation that reports a violation. */
export async function runSeed(seed: number): Promise<SeedReport> {
  const totals = new Totals()
  const trace: string[] = []
  let findings: readonly string[] = []
  for (const SimulationClass of [ClockSimulation, Simulation, RestoreSimulation]) {
    const report = await new SimulationClass(seed).run()
    totals.add(report)
    trace.push(...report.trace)
    findings = report.findings
    if (findings.length > 0) break
  }
  const { events, checks, faults } = totals
  return { seed, findings, trace, events, checks, faults }
}
