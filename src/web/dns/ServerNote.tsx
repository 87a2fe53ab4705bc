import type { ReactNode } from 'react'
import { Snippet } from '../parts/Snippet'
import { t } from '../ui/i18n'

type Props = {
  /** Where this node answers, such as "10.0.0.1:53" or "[::1]:5300". */
  readonly listening: readonly string[]
  /** What to ask it, as `dig` takes it. */
  readonly question: string | undefined
}

/** Says how to ask this node, or how to make it answer. */
export function ServerNote({ listening, question }: Props): ReactNode {
  const [, host, port] = /^\[?(.*?)\]?:(\d+)$/.exec(listening[0] ?? '') ?? []
  const dig = `dig @${host}${port === '53' ? '' : ` -p ${port}`} ${question}`
  return (
    <div className="dns-note">
      {host ? (
        <p className="quiet">{t('dnsListening', { addresses: listening.join(', ') })}</p>
      ) : (
        <p className="soon-word">{t('dnsNotListening')}</p>
      )}
      {!host && <Snippet text="IPAM_DNS_LISTEN=127.0.0.1:5300" />}
      {host && question && <Snippet label="dig" text={dig} />}
    </div>
  )
}
