// The Kubernetes manifests cite the sizing page, so they must request what it recommends.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

const MANIFESTS = ['ipam.yaml', 'ipam-maintenance.yaml', 'ipam-rollback.patch.yaml']

const read = (path: string): string => readFileSync(join(projectRoot(), path), 'utf8')

t.test('the Kubernetes manifests request the recommended CPU and memory', async t => {
  const smallestPlan = /^\| 3,000 \| 30,000 \| (\d+) \| ([\d.]+) GB \|$/m
  const [, cpus, gigabytes] = smallestPlan.exec(read('docs/operate/sizing.md')) ?? []
  for (const name of MANIFESTS) {
    const requests = read(`deploy/kubernetes/${name}`).match(/(?<=requests: )\{ cpu.*/g)
    t.same(requests, [`{ cpu: "${cpus}", memory: ${gigabytes}Gi }`], name)
  }
})
