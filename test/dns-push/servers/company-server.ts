// What tests need from a company's DNS server, and how they read and write it from outside with dig and nsupdate.
import type { Host } from '../../dhcp/host.js'

export const ZONE = 'corp.example'
/** The server cuts 10.1.0.0/16 into two reverse zones, where ipam has one. */
export const SERVER_ZONES = [ZONE, '10.in-addr.arpa', '2.1.10.in-addr.arpa', '0.0.d.f.ip6.arpa']

/** It listens on 127.0.0.1:53 of `host`, so only programs that run there can reach it. */
export type CompanyServer = {
  readonly host: Host
  /** The options of `ipam zone push` that name the server and the credential. */
  readonly options: readonly string[]
  /** Variables that the command needs, such as `KRB5_CONFIG=...`. */
  readonly environment: readonly string[]
  /** Sends one update as another account. @param lines such as `add pc.corp.example 60 A 10.1.9.5` */
  writeForeign(...lines: readonly string[]): Promise<void>
  /** Ends it with SIGKILL. */
  kill(): Promise<void>
  start(): Promise<void>
}

/**
 * @param questions such as `web.corp.example A` or `-x 10.1.0.5`
 * @returns the sorted answers, such as `web.corp.example A 10.1.0.5`, without final dots
 * @throws unless the server answers every question
 */
export async function answersOf(host: Host, questions: readonly string[]): Promise<string[]> {
  const running = host.start(
    'dig -r @127.0.0.1 +tcp +keepopen +norecurse +noall +answer +comments -f -',
  )
  running.child.stdin?.end(`${questions.join('\n')}\n`)
  await running.exited
  const text = running.output()
  if ((text.match(/status: (NOERROR|NXDOMAIN)/g) ?? []).length !== questions.length)
    throw new Error(`dig did not get every answer: ${text.slice(-500)}`)
  return [...text.matchAll(/^([^;\s]\S*)\.\s+\d+\s+IN\s+(\w+)\s+(.*?)\.?$/gm)]
    .map(match => match.slice(1).join(' '))
    .sort()
}

/** The SOA records of all zones. @throws until the server has loaded them */
export const zonesOf = (host: Host): Promise<string[]> =>
  answersOf(
    host,
    SERVER_ZONES.map(zone => `${zone} SOA`),
  )

/** @param command nsupdate and its options @throws unless the server answers NOERROR */
export async function sendUpdate(
  host: Host,
  command: readonly string[],
  lines: readonly string[],
): Promise<void> {
  const running = host.start([...command, '-v'])
  const updates = lines.map(line => `update ${line}`)
  running.child.stdin?.end(['server 127.0.0.1', ...updates, 'send', 'answer', ''].join('\n'))
  // The exit code is 2 after a successful update of Samba, so only the answer counts.
  await running.exited
  if (!/opcode: UPDATE, status: NOERROR/.test(running.output()))
    throw new Error(`the update failed: ${running.output()}`)
}
