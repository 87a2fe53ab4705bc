// Tests what the CNI plugin answers before it asks the cluster.

import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { runCni } from './run-cni.js'

const [unusedPort] = await freePorts(1)
const ipam = { servers: [`http://127.0.0.1:${unusedPort}`], networks: [{ cidr: '10.0.0.0/24' }] }
const valid = { cniVersion: '1.1.0', name: 'lan', ipam }
const withOptions = (options: object) => ({ ...valid, ipam: { ...ipam, ...options } })
const withIps = (...ips: unknown[]) => ({ ...valid, runtimeConfig: { ips } })

t.test('VERSION lists the versions, with or without input', async t => {
  const supportedVersions = ['0.3.1', '0.4.0', '1.0.0', '1.1.0']
  for (const [input, cniVersion] of [
    ['', '1.1.0'],
    [{ cniVersion: '0.4.0' }, '0.4.0'],
  ])
    t.same(await runCni({ CNI_COMMAND: 'VERSION' }, input), {
      exit: 0,
      output: { cniVersion, supportedVersions },
    })
})

t.test('bad input is refused with its code and a reason', async t => {
  const rows: [NodeJS.ProcessEnv, unknown, number, RegExp][] = [
    [{}, { ...valid, cniVersion: '0.2.0' }, 1, /cniVersion must be 0.3.1 or/],
    [{ CNI_COMMAND: 'GC' }, { ...valid, cniVersion: '1.0.0' }, 1, /must be 1.1.0$/],
    [{ CNI_COMMAND: 'PUT' }, valid, 4, /CNI_COMMAND/],
    [{ CNI_CONTAINERID: '' }, valid, 4, /CNI_CONTAINERID/],
    [{ CNI_IFNAME: 'a/b' }, valid, 4, /CNI_IFNAME/],
    [{}, withOptions({ sticky: true }), 4, /with sticky, K8S_POD_NAMESPACE/],
    [{}, '{', 6, /not JSON/],
    [{}, 'null', 6, /not a JSON object/],
    [{}, { cniVersion: '1.0.0' }, 7, /no object ipam/],
    [{}, withOptions({ stiky: true }), 7, /ipam.stiky is not an option/],
    [{}, withOptions({ cluster: 'a/b' }), 7, /ipam.cluster must be a name/],
    [{}, withOptions({ servers: ['ipam-1:8080'] }), 7, /ipam.servers must be/],
    [{}, withOptions({ networks: [] }), 7, /ipam.networks must be/],
    [{}, withOptions({ networks: [{ cidr: '10.0.0.0/33' }] }), 7, /ipam.networks must be/],
    [{}, withOptions({ networks: [{ cidr: '10.0.0.0/24', vfr: 'a' }] }), 7, /ipam.networks must/],
    [{}, withOptions({ routes: [{ dst: 'default' }] }), 7, /ipam.routes must be/],
    [{}, withOptions({ token_file: `${t.testdir()}/none` }), 7, /token cannot be read/],
    [{}, withIps(7), 7, /ips must be a list/],
    [{}, withIps('10.0.1.5/24'), 7, /10.0.1.5\/24 is not an address in any/],
    [{}, withIps('10.0.0.5/25'), 7, /prefix length of 10.0.0.0\/24/],
    [{}, withIps('10.0.0.5', '10.0.0.6'), 7, /only one address in 10.0.0.0\/24/],
    [{ CNI_COMMAND: 'CHECK' }, valid, 7, /needs prevResult/],
    [{ CNI_COMMAND: 'GC' }, valid, 7, /needs cni.dev\/valid-attachments/],
    [{ CNI_COMMAND: 'GC' }, { ...valid, 'cni.dev/valid-attachments': [{}] }, 7, /must be a list/],
  ]
  for (const [environment, input, code, msg] of rows) {
    const result = await runCni({ CNI_COMMAND: 'ADD', ...environment }, input)
    t.match(result, { exit: 1, output: { cniVersion: String, code, msg } }, String(msg))
  }
})
