// Localized alert messages, and the filters of a list of alerts.

import { type Static, type TObject, Type } from '@sinclair/typebox'
import type { Alert } from '../../ledger/index.js'
import { NAME_SEPARATOR, severities } from '../../ledger/index.js'
import { enumSchemaOf } from '../answer/schema-parts.js'
import { timestamp } from '../answer/timestamps.js'
import type { Language } from '../request/language.js'

const SOURCES_NAMED_MAX = 20

type AlertFacts = Pick<Alert, 'kind' | 'severity' | 'subject' | 'figure' | 'trouble'>

/** `figure` is hundredths of a percent for a network or scope, a time for expiry, and a number of MACs for a conflict. */
export function alertMessage(alert: AlertFacts, language: Language): string {
  const { kind, subject, figure } = alert
  switch (kind) {
    case 'utilization': {
      const percent = (figure / 100).toFixed(2)
      return language === 'zh'
        ? `网段${subject}的使用率已达${percent}%`
        : `Subnet ${subject} is allocated to ${percent} %.`
    }
    case 'full': {
      if (alert.severity !== 'critical')
        return language === 'zh'
          ? `网段${subject}在地址范围之外的地址已用尽，自动分配不使用范围内的空闲地址`
          : `Subnet ${subject} ran out of addresses outside its ranges. Automatic allocation skips the free addresses in ranges.`
      const percent = (figure / 100).toFixed(2)
      return language === 'zh'
        ? `网段${subject}的地址已用尽：已分配${percent}%，其余为预留或处于保留期`
        : `Subnet ${subject} ran out of addresses: ${percent} % allocated, the rest reserved or on hold.`
    }
    case 'scope-full': {
      const percent = (figure / 100).toFixed(2)
      const isFull = alert.severity === 'critical'
      return language === 'zh'
        ? `DHCP作用域${subject}${isFull ? '的地址已用尽' : `的使用率已达${percent}%`}`
        : `The DHCP scope ${subject} ${isFull ? 'ran out of addresses' : `is nearly full: ${percent} % taken`}.`
    }
    case 'scope-unsure':
      return language === 'zh'
        ? `DHCP作用域${subject}可能在恢复时丢失了租约：在一个租期内或执行ipam dhcp resume之前，新客户端只能获得经过探测的地址`
        : `The DHCP scope ${subject} may have lost leases in a restore or recovery. New clients get only probed addresses, for one lease time or until: ipam dhcp resume`
    case 'scope-all-answer':
      return language === 'zh'
        ? `DHCP作用域${subject}中所有被探测的地址都有应答，探测无法判断哪些地址空闲。若是路由器或防火墙代为应答：ipam dhcp set ${subject} --no-ping-check`
        : `Every probed address of the DHCP scope ${subject} answers, so probing cannot tell which are free. If a router or firewall answers for them: ipam dhcp set ${subject} --no-ping-check`
    case 'scope-unserved':
      return language === 'zh'
        ? `没有节点为DHCP作用域${subject}提供服务，其客户端无法获得地址。查看原因：ipam dhcp show ${subject}`
        : `No node serves the DHCP scope ${subject}, so its clients get no address. For the reason: ipam dhcp show ${subject}`
    case 'cluster':
      return alert.trouble?.message ?? ''
    case 'webhook-stopped':
      return language === 'zh'
        ? `因投递持续失败、令牌被吊销或创建者失去权限而停止：${subject}`
        : `Stopped, because deliveries kept failing, the token was revoked or the owner lost access: ${subject}.`
    case 'source-stopped': {
      const listed = subject.split(NAME_SEPARATOR, SOURCES_NAMED_MAX).join(NAME_SEPARATOR)
      const names = figure > SOURCES_NAMED_MAX ? `${listed}, …` : listed
      return language === 'zh'
        ? `以下导入来源未在预期间隔内成功运行：${names}。请检查运行导入的任务的输出`
        : `No run has succeeded within the expected interval for the ${figure === 1 ? 'source' : 'sources'} ${names}. Check the output of the job that runs the import.`
    }
    case 'expiry':
      return language === 'zh'
        ? `${subject}的分配将于${timestamp(figure)}到期`
        : `The allocation of ${subject} ends at ${timestamp(figure)}.`
    case 'conflict':
      return language === 'zh'
        ? `${subject}出现在${figure}个MAC地址下`
        : `${subject} is held under ${figure} MAC addresses.`
  }
}

export const severity = enumSchemaOf(severities)

export const alertFilters = {
  status: Type.Optional(
    Type.Unsafe<'open' | 'resolved' | 'all'>(
      Type.String({ enum: ['open', 'resolved', 'all'], description: 'Default: open.' }),
    ),
  ),
  severity: Type.Optional(severity),
}

export function matchesAlertFilters(
  alert: Alert,
  { status = 'open', severity: wantedSeverity }: Static<TObject<typeof alertFilters>>,
): boolean {
  if (wantedSeverity !== undefined && alert.severity !== wantedSeverity) return false
  return status === 'all' || (status === 'open') === (alert.resolvedMs === null)
}
