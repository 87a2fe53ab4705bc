// Chinese error messages, by error code. The tables of ledger refusals, token errors and gateway errors hold their own
// translations; the rest are listed here.
import { tokenErrors } from '../../access/token-errors.js'
import { gatewayErrors } from '../../answer/gateway-errors.js'
import { refusals } from '../../refusals/refusals.js'

const httpMessages: { readonly [reason: string]: string } = {
  unauthorized: '需要身份认证',
  'invalid-credentials': '用户名或密码错误',
  'rate-limited': '请求过于频繁，请稍后再试',
  'no-users-yet': '集群正在初始化，请稍后再试',
  'access-token-needed': '永久令牌不能执行此操作，请使用用户名和密码登录',
  'token-shown-before': '该令牌已在之前的响应中返回，请撤销后重新创建',
  'own-account': '不能删除或停用自己的账号',
  'foreign-page': '不允许其他网站的页面发送此请求',
  'body-missing': '请求需要JSON正文',
  'body-too-large': '请求正文过大',
  'malformed-json': '请求正文不是有效的JSON',
  'malformed-path': '请求路径编码无效',
  'unsupported-media-type': '请求正文必须是JSON',
  'unsupported-content-encoding': '请求正文不能压缩',
  'no-such-path': '资源不存在',
  'method-not-allowed': '不支持该请求方法',
  'history-damaged': '本节点的历史记录已损坏，请访问其他节点',
  'too-many-headers': '请求头过多',
  'not-in-service': '本节点正在启动，请稍后再试',
  'search-not-ready': '搜索索引正在建立，请稍后再试',
  'search-failed': '本节点的搜索索引出错，请查看节点日志',
  'invalid-ip-format': 'IP地址格式无效',
  'ip-in-range': '该IP地址属于一段地址的分配，请释放整段',
  'ip-is-gateway': '该IP地址是网段的网关，不能释放',
  'ip-not-allocated': 'IP地址未被分配或保留',
  'ip-held': 'IP地址已释放，仍在保留期内',
  'ip-not-usable': '该IP地址不可分配',
  internal: '服务器内部错误',
}

const tables: readonly { readonly [reason: string]: { readonly chinese: string } }[] = [
  refusals,
  tokenErrors,
  gatewayErrors,
]

/** @param english used where there is no translation */
export function chineseMessage(reason: string, english: string): string {
  if (Object.hasOwn(httpMessages, reason)) return httpMessages[reason] ?? english
  return tables.find(table => Object.hasOwn(table, reason))?.[reason]?.chinese ?? english
}
