// Runs the transport contract tests against the WebSocket transport.
import { t } from '../../support/tap.js'
import { testTransport } from '../../support/transport-suite.js'
import { freePort, HOST, makeNode, until } from './link-support.js'

testTransport(t, async () => {
  const ports = [await freePort(), await freePort(), await freePort()]
  return {
    peers: ports.map((port, index) => ({ nodeId: index + 1, raftAddress: `${HOST}:${port}` })),
    create: nodeId => makeNode({ nodeId, port: ports[nodeId - 1] ?? 0 }).transport,
    until,
  }
})
