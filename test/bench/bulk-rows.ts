// The addresses that the bulk benchmark and its limits work on.

/** A plain row has a name and a description; a rich one also a MAC, an owner and a tag. */
export type Kind = 'plain' | 'rich'

export const HOSTS_PER_NETWORK = 250

/** The nth address as a number. Every /24 from 10.0.0.0 on has its first 250. */
export function addressOf(n: number): number {
  return 0x0a000000 + Math.floor(n / HOSTS_PER_NETWORK) * 256 + (n % HOSTS_PER_NETWORK) + 1
}

export function dotted(address: number): string {
  return `${address >>> 24}.${(address >>> 16) & 255}.${(address >>> 8) & 255}.${address & 255}`
}

export const hostnameOf = (n: number): string => `host-${n}`
export const descriptionOf = (n: number): string => `Building ${n % 97}, room ${n}`

/** @param offset is added to each address */
export function csvOf(rows: number, kind: Kind, offset = 0): string {
  const lines = [`IP,Hostname,Description${kind === 'rich' ? ',MAC,Owner,Tags' : ''}`]
  for (let n = 0; n < rows; n++) {
    const line = `${dotted(addressOf(n) + offset)},${hostnameOf(n)},"${descriptionOf(n)}"`
    const mac = `02${n.toString(16).padStart(10, '0')}`.replace(/..(?!$)/g, '$&:')
    lines.push(kind === 'rich' ? `${line},${mac},team-${n % 40},production` : line)
  }
  return lines.join('\n')
}
