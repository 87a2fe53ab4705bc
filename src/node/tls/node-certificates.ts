// Which certificate a node shows to whom: a configured one if there is one, otherwise its own.
import {
  authorityEnds,
  type CertificatePaths,
  type Config,
  earliestOfEachFile,
  type FindEnds,
  httpEnds,
  type MemberAddresses,
  ownCertificateFault,
  ownHosts,
  peerEnds,
  providerEnds,
} from '../../config/index.js'
import type { HttpTls } from '../../http/index.js'
import {
  type CertificateEnd,
  peerCertificateFault,
  serverCertificateFault,
} from '../../lib/index.js'
import type { Clock, Log } from '../../raft/index.js'
import type { CleanupStack } from '../cleanup-stack.js'
import type { MembersState } from '../cluster/cluster-connection.js'
import { certificateRefusal, type FindCutOff } from '../secrets/judge-certificates.js'
import { CertificateFiles, type FindFault } from './certificate-files.js'
import { warnOfEnds } from './certificate-warnings.js'
import { OwnCertificate } from './own-certificate.js'

/** PEM texts that change while the node runs. */
export type LiveCertificates = Pick<CertificateFiles, 'cert' | 'key' | 'ca' | 'onChange'>

export type NodeCertificates = {
  /** Always gives the current certificates. null = no TLS. */
  readonly http: HttpTls | null
  readonly peers: LiveCertificates | null
  /** When each certificate file stops being of use, the earliest first. */
  ends(): CertificateEnd[]
  /** The listener is called after any certificate has changed. */
  onChange(listener: () => void): void
  /** From now on the node's own certificate covers its addresses in the member list too. */
  useState(state: MembersState): () => void
  /** From now on, new files are refused while they would cut the node off from a member. */
  guardLinks(findCutOff: FindCutOff): void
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
  const watch = (
    paths: CertificatePaths,
    findEnds: FindEnds,
    findFault: FindFault,
  ): CertificateFiles => {
    const watched = new CertificateFiles(paths, { findFault, findEnds }, dependencies)
    closing.add('certificate files', () => watched.close())
    files.push(watched)
    return watched
  }
  const address = config.nodes.find(node => node.nodeId === nodeId)?.raftAddress ?? null
  const http = httpTls && watch(httpTls, httpEnds, serverCertificateFault)
  const peers = peerTls && watch(peerTls, peerEnds, pems => peerCertificateFault(pems, address))
  const authority =
    config.authority &&
    watch({ ...config.authority, ca: clientCa }, authorityEnds(config), pems =>
      ownCertificateFault(config, pems),
    )
  let recorded: MemberAddresses | null = null
  const subject = { commonName: `ipam node ${nodeId}`, hosts: () => ownHosts(config, recorded) }
  const own = authority && (await OwnCertificate.open(authority, subject, dependencies))
  closing.add('own certificate', () => own?.close())
  const sources = own === null ? files : [...files, own]
  const ofProviders = providerEnds(config)
  const ofOwn = (): CertificateEnd[] =>
    own ? [{ kind: 'certificate', file: null, endMs: own.expiresMs, isForPeers: !peers }] : []
  const ends = (): CertificateEnd[] =>
    earliestOfEachFile([...files.flatMap(watched => watched.ends), ...ofProviders, ...ofOwn()])
  closing.add('warnings on certificates', warnOfEnds(ends, dependencies))
  return {
    http: authority && own ? httpTlsOf(http ?? own, http ?? authority, own) : http,
    peers: peers ?? own,
    ends,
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
    guardLinks(findCutOff) {
      if (peers)
        peers.findRefusal = ({ cert, key, ca }) => {
          const wanted = { cert, key, ca: ca ?? '' }
          return certificateRefusal({ now: { ca: peers.ca ?? '' }, wanted }, findCutOff)
        }
      else if (authority && own)
        authority.findRefusal = async loaded =>
          certificateRefusal({ now: own, wanted: await own.madeWith(loaded) }, findCutOff)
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
