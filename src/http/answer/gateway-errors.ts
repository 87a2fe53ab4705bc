// Responses for when the cluster could not complete a request. All are retryable and carry Retry-After. `chinese` is
// the message for Chinese-language clients; the English one comes with the error.
import type { GatewayError } from '../../gateway/index.js'

export const gatewayErrors: {
  readonly [Code in GatewayError['code']]: {
    readonly status: number
    readonly retryAfterSeconds: number
    readonly chinese: string
  }
} = {
  'no-leader': { status: 503, retryAfterSeconds: 1, chinese: '集群暂无主节点，请稍后再试' },
  timeout: { status: 503, retryAfterSeconds: 1, chinese: '请求超时，请稍后再试' },
  overloaded: { status: 503, retryAfterSeconds: 1, chinese: '服务器繁忙，请稍后再试' },
  // The leader's version does not know this command.
  'not-understood': { status: 503, retryAfterSeconds: 60, chinese: '节点版本不一致，请稍后再试' },
  // Some member's version is too old for this command.
  'version-gate': {
    status: 503,
    retryAfterSeconds: 60,
    chinese: '部分节点版本过低，暂不支持该操作',
  },
  'disk-stalled': {
    status: 503,
    retryAfterSeconds: 1,
    chinese: '本节点磁盘无响应，请访问其他节点',
  },
  'too-stale': { status: 503, retryAfterSeconds: 1, chinese: '本节点数据过旧，请访问其他节点' },
  stopping: { status: 503, retryAfterSeconds: 5, chinese: '本节点正在停止' },
  // This node is waiting to join a cluster.
  waiting: { status: 503, retryAfterSeconds: 5, chinese: '本节点正在等待加入集群' },
  removed: { status: 503, retryAfterSeconds: 60, chinese: '本节点已被移出集群' },
  // This node's state differs from the majority's.
  diverged: { status: 503, retryAfterSeconds: 60, chinese: '本节点数据异常，请访问其他节点' },
}
