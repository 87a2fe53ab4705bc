import './export-links.css'
import { type ReactNode, useState } from 'react'
import { type ExportQuery, exportUrl } from '../api/request'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'

/** Export formats that need no options, with the name of the program that reads each. */
const programByFormat = {
  hosts: '/etc/hosts',
  dnsmasq: 'dnsmasq',
  dhcpd: 'ISC DHCP',
  kea: 'Kea',
  'netbox-vrfs': 'NetBox VRFs',
  'netbox-vlan-groups': 'NetBox VLAN Groups',
  'netbox-vlans': 'NetBox VLANs',
  'netbox-prefixes': 'NetBox Prefixes',
  'netbox-ip-addresses': 'NetBox IP Addresses',
  'netbox-ip-ranges': 'NetBox IP Ranges',
} satisfies { [Name in NonNullable<ExportQuery['format']>]?: string }
type Format = keyof typeof programByFormat

const textByCode = {
  'bad-name': 'exportBadName',
  'other-domain': 'exportOtherDomain',
  'same-mac': 'exportSameMac',
  'no-network': 'exportNoNetwork',
  'ipv4-only': 'exportIpv4Only',
  run: 'exportRun',
  overlap: 'exportOverlap',
  'same-cidr': 'exportSameCidr',
  'zero-prefix': 'exportZeroPrefix',
  unusable: 'exportUnusable',
  'link-local': 'exportLinkLocal',
  'no-address': 'exportNoAddress',
  'scope-off': 'exportScopeOff',
  'boot-file': 'exportBootFile',
  'host-settings': 'exportHostSettings',
  'other-macs': 'exportOtherMacs',
  nested: 'exportNested',
  rules: 'exportRules',
  'shared-wire': 'exportSharedWire',
} as const

const WARNINGS_SHOWN_MAX = 20

type Download = { readonly format: Format; readonly program: string; readonly atMs: number }

/** The download links, and the warnings about the file that was downloaded last. */
export function ExportLinks(): ReactNode {
  const [download, setDownload] = useState<Download>()
  return (
    <>
      <div className="bar export-links">
        {(['xlsx', 'csv', 'json'] as const).map(format => (
          <a
            key={format}
            className="word-button"
            href={exportUrl({ format })}
            download
            onClick={() => setDownload(undefined)}
          >
            {t('everythingAs', { format: format.toUpperCase() })}
          </a>
        ))}
      </div>
      <div className="bar export-links">
        {(Object.entries(programByFormat) as [Format, string][]).map(([format, program]) => (
          <a
            key={format}
            className="word-button"
            href={exportUrl({ format })}
            download
            onClick={() => setDownload({ format, program, atMs: Date.now() })}
          >
            {program}
          </a>
        ))}
      </div>
      <div aria-live="polite">{download && <Warnings {...download} />}</div>
    </>
  )
}

function Warnings({ format, program, atMs }: Download): ReactNode {
  const answer = useData(['export-warnings', format, atMs], {
    path: '/api/v1/export/warnings',
    query: { format },
  })
  if (answer === undefined || answer.total === 0) return null
  const shown = answer.warnings.slice(0, WARNINGS_SHOWN_MAX)
  return (
    <div className="export-warnings" ref={scrollIntoView}>
      <b>{t('exportWarnings', { n: answer.total, program })}</b>
      <ul>
        {shown.map(({ code, subject, value }) => (
          <li key={`${code} ${subject}`}>{t(textByCode[code], { subject, value })}</li>
        ))}
      </ul>
      {answer.total > shown.length && t('exportMoreWarnings', { n: answer.total - shown.length })}
    </div>
  )
}

/** The links are at the foot of the page, so the warnings would appear out of sight. */
function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' })
}
