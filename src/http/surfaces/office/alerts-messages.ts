// Localized alert messages.
import type { Alert } from '../../../ledger/index.js'
import { timestamp } from '../../answer/timestamps.js'
import type { Language } from '../../request/language.js'

/** `figure` is hundredths of a percent for utilization and full, a time for expiry, and a number of MACs for a conflict. */
export function alertMessage(alert: Alert, language: Language): string {
  const { kind, subject, figure } = alert
  switch (kind) {
    case 'utilization': {
      const percent = (figure / 100).toFixed(2)
      return language === 'zh'
        ? `网段${subject}的使用率已达${percent}%`
        : `Subnet ${subject} is allocated to ${percent} %.`
    }
    case 'full': {
      const percent = (figure / 100).toFixed(2)
      return language === 'zh'
        ? `网段${subject}的地址已用尽：已分配${percent}%，其余为预留或处于保留期`
        : `Subnet ${subject} ran out of addresses: ${percent} % allocated, the rest reserved or on hold.`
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
