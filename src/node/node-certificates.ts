// Which certificate a node shows to whom: a configured one if there is one, otherwise its own.
import {
  type CertificatePaths,
  type Config,
  type MemberAddresses,
  ownCertificateFault,
  ownHosts,
} from '../config/index.js'
import type { HttpTls } from '../http/index.js'
import { peerCertificateFault, serverCertificateFault } from '../lib/index.js'
import type { Clock, Log } from '../raft/index.js'
import { CertificateFiles, type FindFault } from './certificate-files.js'
import type { CleanupStack } from './cleanup-stack.js'
import type { MembersState } from './cluster-connection.js'
import { OwnCertificate } from './own-certificate.js'

/** PEM texts that change while the node runs. */
export type LiveCertificates = Pick<CertificateFiles, 'cert' | 'key' | 'ca' | 'onChange'>

export type NodeCertificates = {
  /** Always gives the current certificates. null = no TLS. */
  readonly http: HttpTls | null
  readonly peers: LiveCertificates | null
  /** When the first of the certificates ends, in ms since 1970; null without TLS. */
  endMs(): number | null
  /** The listener is called after any certificate has changed. */
  onChange(listener: () => void): void
  /** From now on the node's own certificate covers its addresses in the member list too. */
  useState(state: MembersState): () => void
  /** Reads the files again. */
  reload(): void
}

/** @throws ConfigError when a file cannot be used */
export async function openCertificates(
  config: Config,
  dependencies: { readonly clock: Pick<Clock, 'after' | 'wallMs'>; readonly log: Log },
  closing: Pick<CleanupStack, 'add'>,
): Promise<NodeCertificates> {
  const { nodeId, httpTls, peerTls, clientCa } = config
  const files: CertificateFiles[] = []
  const watch = (paths: CertificatePaths, findFault: FindFault): CertificateFiles => {
    const watched = new CertificateFiles(paths, findFault, dependencies)
    closing.add('certificate files', () => watched.close())
    files.push(watched)
    return watched
  }
  const address = config.nodes.find(node => node.nodeId === nodeId)?.raftAddress ?? null
  const http = httpTls && watch(httpTls, serverCertificateFault)
  const peers = peerTls && watch(peerTls, pems => peerCertificateFault(pems, address))
  const authority =
    config.authority &&
    watch({ ...config.authority, ca: clientCa }, pems => ownCertificateFault(config, pems))
  let recorded: MemberAddresses | null = null
  const subject = { commonName: `ipam node ${nodeId}`, hosts: () => ownHosts(config, recorded) }
  const own = authority && (await OwnCertificate.open(authority, subject, dependencies))
  closing.add('own certificate', () => own?.close())
  const sources = own === null ? files : [...files, own]
  return {
    http: authority && own ? httpTlsOf(http ?? own, http ?? authority, own) : http,
    peers: peers ?? own,
    endMs: () =>
      sources.length === 0 ? null : Math.min(...sources.map(source => source.expiresMs)),
    onChange(listener) {
      for (const source of sources) source.onChange(listener)
    },
    useState(state) {
      if (own === null) return () => {}
      let members: unknown = null
      const follow = (): void => {
        const current = state.reads.cluster()?.members
        if (current === members) return
        members = current
        recorded = current?.find(member => member.nodeId === nodeId) ?? null
        void own.renewIfDue()
      }
      follow()
      return state.onApplied(follow)
    },
    reload() {
      for (const watched of files) void watched.reload()
    },
  }
}

function httpTlsOf(
  shown: LiveCertificates,
  clients: Pick<LiveCertificates, 'ca'>,
  joining: OwnCertificate,
): HttpTls {
  return {
    get cert() {
      return shown.cert
    },
    get key() {
      return shown.key
    },
    get ca() {
      return clients.ca
    },
    joining,
  }
}
