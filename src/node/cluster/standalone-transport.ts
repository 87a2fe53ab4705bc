// A no-op transport for a standalone node, which has no peers to send to.
import type { Transport, TransportHandlers } from '../../raft/index.js'

export class StandaloneTransport implements Transport {
  handlers: TransportHandlers = {
    onMessages: () => {},
    onApplication: () => {},
    onPeer: () => {},
  }

  setPeers(): void {}
  send(): void {}
  sendApplication(): void {}

  start(): Promise<void> {
    return Promise.resolve()
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}
