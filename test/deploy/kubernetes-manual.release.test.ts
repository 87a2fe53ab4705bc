// Runs docs/operate/kubernetes.md: the upgrade starts from the old release's program and files, and the rotation from
// the current ones.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { ContainerLab, OLD_RELEASE, PASSWORD } from './container-lab.js'
import {
  cannotRunProcedures,
  Operator,
  rotateAndRestore,
  upgradeAndReturn,
} from './container-procedures.js'
import { PODS, SimulatedKubectl } from './simulated-kubectl.js'

const skip = cannotRunProcedures('kubectl')
const timeout = 1_200_000
t.setTimeout(timeout)

t.test('upgrade, backup, rollback and restore', { skip, timeout }, async t => {
  const operator = await deploy(t, OLD_RELEASE)
  await upgradeAndReturn(t, operator)
})

t.test('secret rotation, and restore with the retired secret', { skip, timeout }, async t => {
  await rotateAndRestore(t, await deploy(t, projectRoot()))
})

/** Creates a cluster with the program and files of this release. Later commands use the current files. */
async function deploy(t: Test, release: string): Promise<Operator> {
  const hostNames = PODS.map(pod => `${pod}.ipam-nodes`)
  const lab = await ContainerLab.open(t, hostNames)
  const kubectl = new SimulatedKubectl(lab)
  await lab.install('kubectl', invocation => kubectl.call(invocation))
  lab.images.set('ipam', release)
  lab.images.set(`ipam:${PREVIOUS_RELEASE.version}`, OLD_RELEASE)
  lab.images.set('ipam:new', projectRoot())
  const data = {
    'cluster.secret': btoa('a secret for tests only'),
    'admin.password': btoa(PASSWORD),
  }
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'ipam' }, data }
  await kubectl.create(JSON.stringify(secret))
  await kubectl.create(readFileSync(join(release, 'deploy/kubernetes/ipam.yaml'), 'utf8'))
  const operator = new Operator(lab, {
    page: 'docs/operate/kubernetes.md',
    directory: 'kubernetes',
    blocks: { finalise: 'IPAM_UPGRADE_HOLD-', rollBack: 'ipam-rollback', stop: '--replicas=0' },
    selectOldImage: 'kubectl set image statefulset/ipam "ipam=$IMAGE:$OLD"',
    printSecret: 'kubectl exec ipam-0 -- cat /etc/ipam/cluster.secret',
  })
  await operator.signIn()
  if (release === OLD_RELEASE) await operator.follow('updateStrategy')
  return operator
}
