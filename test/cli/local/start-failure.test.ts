// Tests the advice that is printed when a node cannot start.

import { explainStartFailure } from '../../../src/cli/local/start-failure.js'
import { loadConfig } from '../../../src/config/index.js'
import { t } from '../../support/tap.js'

const { config } = loadConfig({ file: null, environment: {}, flags: {} })

function listenError(code: string, address: string, port: number): Error {
  return Object.assign(new Error(`listen ${code}: ${address}:${port}`), { code, address, port })
}

t.test('a port in use: suggests another, in the syntax of npm start or ipam serve', async t => {
  const error = listenError('EADDRINUSE', '127.0.0.1', 8080)
  t.match(explainStartFailure(error, config, {}), 'ipam serve --listen 127.0.0.1:8090')
  const npm = { npm_lifecycle_event: 'start' }
  t.match(explainStartFailure(error, config, npm), 'npm start -- --listen 127.0.0.1:8090')
  const nearHighestPort = listenError('EADDRINUSE', '::1', 65_530)
  t.match(explainStartFailure(nearHighestPort, config, {}), '--listen [::1]:65520')
})

t.test('a peer port in use: suggests --peer-listen', async t => {
  const peers = { ...config, peerListen: [{ host: '127.0.0.1', port: 5001 }] }
  const error = listenError('EADDRINUSE', '127.0.0.1', 5001)
  t.match(explainStartFailure(error, peers, {}), '--peer-listen 127.0.0.1:5011')
})

t.test("a port in use on a cluster's node: points to the configuration, not a flag", async t => {
  const nodes = [{ nodeId: 1, raftAddress: '127.0.0.1:5001', apiAddress: '127.0.0.1:8080' }]
  const member = { ...config, nodes, peerListen: [{ host: '127.0.0.1', port: 5001 }] }
  for (const port of [5001, 8080]) {
    const advice = explainStartFailure(listenError('EADDRINUSE', '127.0.0.1', port), member, {})
    t.match(advice, `127.0.0.1:${port} is in use by another program. Stop that program`)
    t.match(advice, 'its entry under nodes')
    t.notMatch(advice, /--(peer-)?listen/)
  }
})

t.test('privileged ports, non-local addresses and other errors', async t => {
  t.match(explainStartFailure(listenError('EACCES', '0.0.0.0', 80), config, {}), 'ports below 1024')
  t.match(
    explainStartFailure(listenError('EADDRNOTAVAIL', '10.9.9.9', 80), config, {}),
    'no address 10.9.9.9',
  )
  t.equal(explainStartFailure(new Error('something else'), config, {}), 'something else')
  const error = Object.assign(new Error("EACCES: mkdir '/data'"), { code: 'EACCES' })
  t.match(explainStartFailure(error, config, {}), '--data-dir')
})
