// Runs docs/operate/compose.md: the upgrade starts from the old release's program and files, and the rotation from
// the current ones.
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { ContainerLab, OLD_RELEASE, PASSWORD } from './container-lab.js'
import {
  cannotRunProcedures,
  Operator,
  rotateAndRestore,
  upgradeAndReturn,
} from './container-procedures.js'
import { SERVICES, SimulatedDocker } from './simulated-docker.js'

const skip = cannotRunProcedures('docker-compose')
const timeout = 1_200_000
t.setTimeout(timeout)

t.test('upgrade, backup, rollback and restore', { skip, timeout }, async t => {
  const operator = await deploy(t, OLD_RELEASE)
  await operator.run('docker compose stop node3')
  await t.rejects(operator.run('./update-nodes'), /node1 was not updated, because node3 is not/)
  t.match(await operator.run('./update-nodes node3'), 'node3 is ready', 'the old .env still works')
  await operator.follow('docker tag')
  await upgradeAndReturn(t, operator)
})

t.test('secret rotation, and restore with the retired secret', { skip, timeout }, async t => {
  await rotateAndRestore(t, await deploy(t, projectRoot()))
})

/** Creates a cluster with the program and files of this release. Later commands use the current files. */
async function deploy(t: Test, release: string): Promise<Operator> {
  const lab = await ContainerLab.open(t, SERVICES)
  const docker = new SimulatedDocker(t, lab)
  await lab.install('docker', invocation => docker.call(invocation))
  lab.images.set('ipam', release)
  docker.composeFile = join(release, 'deploy/docker/compose.yaml')
  await lab.shell(`printf 'IPAM_SECRET=a secret for tests only\\nIPAM_ADMIN_PASSWORD=${PASSWORD}' > docker/.env
    docker compose up -d --no-build`)
  const operator = new Operator(lab, {
    page: 'docs/operate/compose.md',
    directory: 'docker',
    blocks: { finalise: 'IPAM_UPGRADE_HOLD &&', rollBack: 'downgrade', stop: 'compose down' },
    selectOldImage: 'set_env IPAM_IMAGE "ipam:$OLD"',
    printSecret: 'docker compose exec -T node1 cat /run/ipam/cluster.secret',
  })
  await operator.signIn()
  docker.composeFile = 'compose.yaml'
  return operator
}
