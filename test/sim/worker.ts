// A process that runs one simulation for each seed it is sent, one at a time. Its optional argument names a deliberate
// bug (a mutation) to inject first.
import { installMutation } from './mutations/install-mutation.js'

installMutation(process.argv[2] ?? null)
// Imported only after `installMutation`, so that its loader hooks can patch the product's modules.
const { runSeed } = await import('./run-seed.js')

process.on('message', async ({ seed, scenario }: { seed: number; scenario?: string }) => {
  const report = await runSeed(seed, scenario)
  // The trace is large, so it is sent only for a failed seed.
  process.send?.(report.findings.length > 0 ? report : { ...report, trace: [] })
})
process.on('disconnect', () => process.exit())
