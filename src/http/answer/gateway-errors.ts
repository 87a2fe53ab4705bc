// Responses for when the cluster could not complete a request. All are retryable and carry Retry-After. `chinese` is
// the message for Chinese-language clients; the English one comes with the error.
import type { GatewayError } from '../../service/index.js'

const AFTER_UPGRADE = 'try again when every node has been upgraded'

export const gatewayErrors: {
  readonly [Code in GatewayError['code']]: {
    readonly status: number
    readonly retryAfterSeconds: number
    readonly chinese: string
    /** What to do about it, if trying again is not enough. */
    readonly advice?: string
  }
} = {
  'no-leader': { status: 503, retryAfterSeconds: 1, chinese: '集群暂无主节点，请稍后再试' },
  timeout: { status: 503, retryAfterSeconds: 1, chinese: '请求超时，请稍后再试' },
  overloaded: { status: 503, retryAfterSeconds: 1, chinese: '服务器繁忙，请稍后再试' },
  // As `version-gate`, but the member that is too old is the leader. Both codes stay, as programs match on them.
  'not-understood': {
    status: 503,
    retryAfterSeconds: 60,
    chinese: '主节点版本过低，暂不支持该操作',
    advice: AFTER_UPGRADE,
  },
  // Some member's version is too old for this command, or the upgrade is held.
  'version-gate': {
    status: 503,
    retryAfterSeconds: 60,
    chinese: '部分节点版本过低，或升级已被 upgrade.hold 暂停，暂不支持该操作',
    advice: AFTER_UPGRADE,
  },
  'disk-stalled': {
    status: 503,
    retryAfterSeconds: 1,
    chinese: '本节点磁盘无响应，请访问其他节点',
  },
  'too-stale': { status: 503, retryAfterSeconds: 1, chinese: '本节点数据过旧，请访问其他节点' },
  'recently-failed': {
    status: 503,
    retryAfterSeconds: 60,
    chinese: '此类请求刚刚触发了服务器内部错误，请稍后再试',
  },
  stopping: { status: 503, retryAfterSeconds: 5, chinese: '本节点正在停止' },
  // This node is waiting to join a cluster.
  waiting: { status: 503, retryAfterSeconds: 5, chinese: '本节点正在等待加入集群' },
  removed: { status: 503, retryAfterSeconds: 60, chinese: '本节点已被移出集群' },
  // This node's state differs from the majority's.
  diverged: { status: 503, retryAfterSeconds: 60, chinese: '本节点数据异常，请访问其他节点' },
}
