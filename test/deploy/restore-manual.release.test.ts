// Follows the manual's restore procedure under a real systemd, on a mount point and with a node id from node.env.
import { t } from '../support/tap.js'
import { boot, skipReason, TIMEOUT_MS } from './systemd-container.js'

t.setTimeout(TIMEOUT_MS)

t.test('a cluster is restored, rejoined and put back', { skip: skipReason() }, async t => {
  const { outputLines, errorOutput } = await boot(t, 'systemd-restore.sh')
  // The numbers are exit codes. 10.2.0.0/24 was created after the backup.
  const expected = [
    "while running: 1, 10.1.0.0/24 10.2.0.0/24, not the service's: lost+found",
    'a drill elsewhere: node 1 is',
    "restored: 0, 10.1.0.0/24, not the service's: lost+found",
    'rejoined: 0, 10.1.0.0/24',
    "put back: 0, 10.1.0.0/24 10.2.0.0/24, not the service's: lost+found",
    'with a mount inside: 1, unchanged',
    "in two steps: 0, 10.1.0.0/24, not the service's: lost+found",
  ]
  if (!t.same(outputLines, expected)) t.comment(errorOutput)
})
