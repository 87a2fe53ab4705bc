// Accepts the token of a Kubernetes pod or a CI job as that of a service account.
import { isFailure } from '../../lib/index.js'
import type { Access, Caller } from '../access.js'
import { ServiceRefused } from '../refusals.js'

/** @returns null if the token names no trusted issuer @throws ServiceRefused; GatewayError */
export async function callerOfWorkload(access: Access, text: string): Promise<Caller | null> {
  const { service } = access
  const workload =
    (await service.internal.identity.workloads?.verify(text, service.nowMs())) ?? null
  if (workload === null) return null
  if (isFailure(workload)) throw new ServiceRefused(workload)
  const { serviceAccount, expiresMs } = workload
  const findUser = () => service.nodeView.reads.identities().userNamed(serviceAccount)
  // The account may have been made or activated a moment ago, through another node.
  if (!findUser()?.isActive) await access.read()
  const user = findUser()
  // Only a service account is accepted, because a person could have been given the same name by an identity provider.
  if (!user?.isService) {
    const why = `auth.workloads names ${serviceAccount}, but there is no such service account`
    throw new ServiceRefused({ code: 'workload-refused', why })
  }
  if (!user.isActive) throw new ServiceRefused({ code: 'token-refused', fault: 'user-inactive' })
  return { user, principal: { kind: 'workload', userId: user.id, expiresMs }, expiresMs }
}
