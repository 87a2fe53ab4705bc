// Alerts that rest on the leader's reports, and notes of backups.
import type { GoldenScript } from '../golden-script.js'

export function troubles(script: GoldenScript): void {
  const down = {
    code: 'unreachable',
    nodeId: 2,
    message: 'Node 2 does not answer.',
    severity: 'high',
  } as const
  const off = {
    code: 'effects-off',
    nodeId: null,
    message: 'Effects are off.',
    severity: 'medium',
  } as const
  script.run({ type: 'alerts.troubles', troubles: [down, { ...down, nodeId: 3 }, off] })
  script.run({ type: 'alerts.troubles', troubles: [{ ...down, message: 'Node 2 hangs.' }] })
  script.expectRefusal('invalid', {
    type: 'alerts.troubles',
    troubles: [{ ...down, code: 'No Code' }],
  })
  script.run({ type: 'alerts.troubles', troubles: [] })
  // Whichever of these have a scope.
  const networkIds = Array.from({ length: 100 }, (_, at) => at + 1)
  script.run({ type: 'alerts.serving', unservedIds: networkIds, servedIds: [] })
  script.run({ type: 'alerts.review', networkIds, allocationIds: [], forgetBeforeMs: 0 })
  script.run({ type: 'alerts.serving', unservedIds: [], servedIds: networkIds })
  const backup = { type: 'backup.note', timeMs: 1000, nodeId: 1 } as const
  script.run({ ...backup, index: 20, isChecked: false })
  script.run({ ...backup, index: 10, isChecked: true })
  script.expectRefusal('invalid', { ...backup, index: 2 ** 40, isChecked: true })
}
