// Tests the manifests of the CNI plugin: a real API server accepts them, and the DaemonSet's command installs it.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { checkConfiguration } from '../../src/drivers/cni/configuration.js'
import { cniProgram, runCni } from '../drivers/run-cni.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { missingProgram, startKubernetes } from './kube-api.js'

t.setTimeout(300_000)
const daemonSet = join(projectRoot(), 'deploy', 'kubernetes', 'ipam-cni.yaml')
const attachment = join(projectRoot(), 'deploy', 'kubernetes', 'multus-network.yaml')

/** The kind that Multus adds. */
const spec = { type: 'object', properties: { config: { type: 'string' } } }
const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'network-attachment-definitions.k8s.cni.cncf.io' },
  spec: {
    group: 'k8s.cni.cncf.io',
    scope: 'Namespaced',
    names: { plural: 'network-attachment-definitions', kind: 'NetworkAttachmentDefinition' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
      },
    ],
  },
}

t.test('Kubernetes accepts the manifests', { skip: missingProgram() }, async t => {
  const directory = temporaryDirectory(t)
  const kubectl = await startKubernetes(t, directory)
  const apply = (file: string) => kubectl('apply', '--validate=strict', '-f', file)
  t.match(await apply(daemonSet), 'ipam-cni created')
  writeFileSync(join(directory, 'kind.json'), JSON.stringify(definition))
  await apply(join(directory, 'kind.json'))
  t.match(await until('the kind is known', () => apply(attachment)), 'lan created')
})

t.test('the plugin accepts the configuration for Multus', async t => {
  const { config } = parse(readFileSync(attachment, 'utf8')).spec
  t.doesNotThrow(() => checkConfiguration(JSON.parse(config)))
})

t.test('the DaemonSet installs a plugin that needs no Node, and renews the token', async t => {
  const root = temporaryDirectory(t)
  for (const folder of ['host/bin', 'host/config', 'secret', 'image'])
    mkdirSync(join(root, folder), { recursive: true })
  const launcher = `#!/bin/sh\nexec '${process.execPath}' '${cniProgram}' "$@"\n`
  writeFileSync(join(root, 'image/ipam-cni'), launcher, { mode: 0o755 })
  const [container] = parse(readFileSync(daemonSet, 'utf8')).spec.template.spec.containers
  const [shell = '', ...args] = (container.command as string[]).map(text =>
    text.replaceAll(/\/(host|secret)\//g, `${root}$&`).replace('sleep 60', 'sleep 0.2'),
  )
  const env = { PATH: `${root}/image:/usr/bin:/bin`, NODE_NAME: 'node-3' }
  const token = join(root, 'host/config/token')
  const renew = (text: string) => {
    writeFileSync(join(root, 'secret/token'), text)
    return until(
      `the token is ${text}`,
      () => existsSync(token) && readFileSync(token, 'utf8') === text,
    )
  }
  for (const start of ['first', 'second']) {
    const copied = renew(start)
    const child = spawn(shell, args, { env, stdio: ['ignore', 'ignore', 'inherit'] })
    const ended = once(child, 'exit')
    t.teardown(() => void child.kill())
    await copied
    await renew(`${start} renewed`)
    child.kill('SIGTERM')
    await ended
    const version = await runCni({ CNI_COMMAND: 'VERSION', PATH: '/none' }, '', [
      join(root, 'host/bin/ipam-cni'),
    ])
    t.match(version, { exit: 0, output: { cniVersion: '1.1.0' } }, `after its ${start} start`)
  }
  t.equal(statSync(token).mode & 0o777, 0o600)
  t.equal(readFileSync(join(root, 'host/config/node'), 'utf8'), 'node-3\n')
})
