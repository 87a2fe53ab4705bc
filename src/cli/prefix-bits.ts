// Compares CIDRs by their bits.

/** The family, then the prefix in binary: a network's text starts with that of each network around it. */
export function prefixBits(cidr: string): string {
  const [address = '', length] = cidr.split('/')
  const bitsOf = (part: string): string => {
    if (part.includes('.')) return part.replace(/(\d+)\.?/g, (_, octet) => binary(Number(octet), 8))
    return part === '' ? '' : binary(Number.parseInt(part, 16), 16)
  }
  const [head = '', tail = ''] = address
    .split('::')
    .map(half => half.split(':').map(bitsOf).join(''))
  const bits = head.padEnd(128 - tail.length, '0') + tail
  return `${address.includes(':') ? 6 : 4} ${bits.slice(0, Number(length))}`
}

/** Whether the text is an address with its mask, such as 10.0.0.9/24, and not a network. */
export function hasHostBits(cidr: string): boolean {
  const [address, length] = cidr.split('/')
  return length !== undefined && prefixBits(`${address}/128`).includes('1', prefixBits(cidr).length)
}

function binary(value: number, digits: number): string {
  return value.toString(2).padStart(digits, '0')
}
