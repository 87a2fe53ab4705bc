// The CAs that Node trusts, for a connection that trusts one more: Node's own option only replaces them.
import { readFileSync } from 'node:fs'

type Tls = { rootCertificates: readonly string[]; getCACertificates?: () => string[] }

/** @returns a function that puts them before a CA in PEM */
export async function loadSystemCertificates(): Promise<(ca: string) => string> {
  const tls: Tls = await import('node:tls')
  // Node has that function from 22.15 on.
  return ca => [...(tls.getCACertificates?.() ?? [...tls.rootCertificates, extra()]), ca].join('\n')
}

function extra(): string {
  try {
    return readFileSync(process.env.NODE_EXTRA_CA_CERTS ?? '', 'utf8')
  } catch {
    // Node ignores it too, and has warned.
    return ''
  }
}
