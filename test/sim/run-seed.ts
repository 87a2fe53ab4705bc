// Each seed runs nine simulations. ClockSimulation tests leases under wrong clocks and suspended machines, Simulation
// is the main one, with reliable disks, and RestoreSimulation restores disks from older backups. The fourth is the main one
// with the commands of the walk. DhcpSimulation checks that no two DHCP clients hold one address.
// RaftSimulation runs Raft and its driver without the ledger. LivenessSimulation checks progress under lasting faults.
// AdminSimulation tests the split-brain protection against an administrator's mistakes.
// MaintenanceSimulation changes members and transfers leadership while disks are slow or hang.
import { AdminSimulation } from './admin/admin-simulation.js'
import { DhcpSimulation } from './dhcp/dhcp-simulation.js'
import { LivenessSimulation } from './liveness/liveness-simulation.js'
import { MaintenanceSimulation } from './maintenance/maintenance-simulation.js'
import { walkPlan } from './plan.js'
import { RestoreSimulation } from './put-back/put-back-simulation.js'
import { RaftSimulation } from './raft/raft-simulation.js'
import { type SeedReport, Totals } from './report.js'
import { Simulation } from './simulation.js'
import { ClockSimulation } from './wrong-clocks/clock-simulation.js'

const scenarios = {
  admin: (seed: number) => new AdminSimulation(seed),
  raft: (seed: number) => new RaftSimulation(seed),
  liveness: (seed: number) => new LivenessSimulation(seed),
  maintenance: (seed: number) => new MaintenanceSimulation(seed),
  'wrong-clocks': (seed: number) => new ClockSimulation(seed),
  main: (seed: number) => new Simulation(seed),
  'put-back': (seed: number) => new RestoreSimulation(seed),
  walk: (seed: number) => new Simulation(seed, walkPlan),
  dhcp: (seed: number) => new DhcpSimulation(seed),
}
export type ScenarioName = keyof typeof scenarios

/**
 * Stops at the first simulation that reports a violation.
 * @param only the name of one scenario; by default all run
 */
export async function runSeed(seed: number, only?: string): Promise<SeedReport> {
  const chosen = Object.entries(scenarios).filter(([name]) => only === undefined || name === only)
  if (chosen.length === 0)
    throw new Error(`There is no scenario ${only}: there are ${Object.keys(scenarios).join(', ')}.`)
  const totals = new Totals()
  const trace: string[] = []
  let findings: readonly string[] = []
  for (const [, createSimulation] of chosen) {
    const report = await createSimulation(seed).run()
    totals.add(report)
    trace.push(...report.trace)
    findings = report.findings
    if (findings.length > 0) break
  }
  const { events, checks, faults } = totals
  return { seed, findings, trace, events, checks, faults }
}
