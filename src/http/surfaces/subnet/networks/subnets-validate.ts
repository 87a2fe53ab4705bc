// POST /api/subnets/validate: checks whether a CIDR can become a subnet, and lists overlapping networks.

import { DEFAULT_VRF_ID, formatCidr, type Network, parseCidr } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import type { Surroundings } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { describeRefusal } from '../../../refusals/describe-refusal.js'
import { refusals } from '../../../refusals/refusals.js'
import { plainIdFormat } from '../../../request/ids.js'
import type { LocalizedText } from '../../../request/language.js'
import { defineRoute } from '../../../route.js'
import { createSubnetCommand } from './subnets-command.js'
import * as schemas from './subnets-schemas.js'

const CHILD_NETWORKS_MAX = 100

export const validateSubnet = defineRoute({
  method: 'POST',
  paths: ['/api/subnets/validate'],
  id: 'validateSubnet',
  tag: 'Subnets',
  summary: 'Check whether a subnet can be created',
  description:
    'Takes the body of POST /api/subnets and makes the same checks, but creates nothing. Subnets can be nested.',
  permission: 'read',
  reads: true,
  body: schemas.SubnetToValidate,
  example: { network: '192.168.2.0/24' },
  answers: { 200: { description: 'The result.', schema: schemas.SubnetValidationResult } },
  handle: (call, { body }) => {
    const cidr = parseCidr(body.network)
    if (isFailure(cidr)) return verdictAnswer(call, false, malformedMessage, [])
    const surroundings = call.view.reads.surroundings(DEFAULT_VRF_ID, cidr, CHILD_NETWORKS_MAX)
    const objection = objectionTo(call, body)
    const approval = surroundings.exact === null ? validMessage : networkExistsMessage
    return verdictAnswer(call, objection === null, objection ?? approval, overlapping(surroundings))
  },
})

/** Why POST /api/subnets would refuse this body; null if it would not. */
function objectionTo(
  { view, access, caller }: Call,
  body: Parameters<typeof createSubnetCommand>[0],
): LocalizedText | null {
  try {
    const command = createSubnetCommand(body)
    const refusal = view.reads.plan.subnetRefusal(command, access.actor, caller?.user.id)
    if (refusal === null) return null
    if (refusal.code === 'subnet-exists') return subnetExistsMessage
    return {
      en: describeRefusal(refusal, plainIdFormat, view.reads).message,
      zh: refusals[refusal.code].chinese,
    }
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    return { en: error.message, zh: refusals.invalid.chinese }
  }
}

const malformedMessage: LocalizedText = {
  en: 'This is not a network; write it as a CIDR, like 192.168.1.0/24.',
  zh: '无效的网段格式，请使用CIDR格式如192.168.1.0/24',
}
const subnetExistsMessage: LocalizedText = { en: 'This subnet already exists.', zh: '网段已存在' }
const networkExistsMessage: LocalizedText = {
  en: 'The network already exists and can be made a subnet.',
  zh: '该网络已存在，可以创建为网段',
}
const validMessage: LocalizedText = {
  en: 'A subnet can be made of this network.',
  zh: '网段验证通过',
}

function verdictAnswer(
  call: Call,
  is_valid: boolean,
  wording: LocalizedText,
  overlapping_subnets: object[],
) {
  const body = { is_valid, message: wording[call.language], overlapping_subnets }
  return { status: 200, body: JSON.stringify(body) }
}

function overlapping({ exact, containing, inside }: Surroundings): object[] {
  const same = exact === null ? [] : [exact]
  return [
    ...same.map(toOverlap('same')),
    ...containing.map(toOverlap('contains')),
    ...inside.map(toOverlap('inside')),
  ]
}

const toOverlap = (relation: 'same' | 'contains' | 'inside') => (network: Network) => ({
  id: network.id,
  network: formatCidr(network),
  relation,
})
