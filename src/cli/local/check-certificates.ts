// Reports certificates that clients or the other nodes would refuse, before the node starts.
import {
  authorityEnds,
  type Config,
  earliestOfEachFile,
  httpEnds,
  ownCertificateFault,
  peerEnds,
  providerEnds,
  publicHosts,
  readAuthority,
  readCertificates,
} from '../../config/index.js'
import {
  type CertificateEnd,
  certificateEndWords,
  peerCertificateFault,
  serverCertificateFault,
  unpermittedHosts,
} from '../../lib/index.js'
import { CommandError, exitCodes } from '../index.js'

/**
 * A start is refused only if the node could never reach its peers. Any other fault is a warning then: the node may be
 * of use all the same, and picks up a better certificate while it runs.
 * @param isStrict refuses every fault, for `--check`
 * @throws CommandError
 */
export async function checkCertificates(
  config: Config,
  { isStrict, warn }: { readonly isStrict: boolean; readonly warn: (text: string) => void },
): Promise<void> {
  const { authority, httpTls, peerTls, nodes, nodeId, join } = config
  const report = (problem: string, isFatal: boolean) => {
    if (isStrict || isFatal) throw new CommandError(problem, exitCodes.usage)
    warn(`warning: ${problem}\n`)
  }
  for (const { kind, file, endMs, isForPeers } of endedCasOf(config)) {
    const { subject, advice } = certificateEndWords(kind)
    const problem = `${subject} (${file}) expired at ${new Date(endMs).toISOString()}. ${advice}`
    // The others keep out only some clients, which must not hold up a start or an upgrade.
    if (isForPeers || kind === 'chain') report(problem, false)
    else warn(`warning: ${problem}\n`)
  }
  if (authority !== null) {
    const signer = readAuthority(authority)
    const fault = await ownCertificateFault(config, signer)
    if (fault !== null)
      report(`certificates made with ${authority.cert} would be refused: ${fault.reason}`, false)
    // Never a fault: that name usually leads to a proxy, which has a certificate of its own.
    for (const host of httpTls === null ? await unpermittedHosts(signer, publicHosts(config)) : [])
      warn(
        `note: ${authority.cert} does not permit ${host}, the host of http.public_url, so this node's certificate is not for it\n`,
      )
  }
  if (peerTls !== null) {
    const address = nodes.find(node => node.nodeId === nodeId)?.raftAddress ?? null
    const fault = await peerCertificateFault(readCertificates(peerTls), address)
    const hasPeers = join || nodes.length > 1
    if (fault !== null)
      report(
        `the other nodes would refuse ${peerTls.cert}: ${fault.reason}`,
        hasPeers && fault.kind === 'usage',
      )
  }
  if (httpTls !== null) {
    const fault = await serverCertificateFault(readCertificates(httpTls))
    if (fault !== null) report(`clients would refuse ${httpTls.cert}: ${fault.reason}`, false)
  }
}

function endedCasOf(config: Config): CertificateEnd[] {
  const { authority, clientCa, httpTls, peerTls } = config
  const signer = authority && { ...authority, ca: clientCa }
  return earliestOfEachFile([
    ...(peerTls ? peerEnds(peerTls, readCertificates(peerTls)) : []),
    ...(httpTls ? httpEnds(httpTls, readCertificates(httpTls)) : []),
    ...(signer ? authorityEnds(config)(signer, readCertificates(signer)) : []),
    ...providerEnds(config),
  ]).filter(({ kind, endMs }) => kind !== 'certificate' && endMs <= Date.now())
}
