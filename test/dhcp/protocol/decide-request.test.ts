// What a REQUEST gets, for each state of the client, case of the address and outcome of a probe.
import {
  type AddressCase,
  decideRequest,
  type ProbeCase,
  type Requester,
  type Settled,
  type Unleased,
} from '../../../src/dhcp/protocol/decide-request.js'
import type { Exchange } from '../../../src/dhcp/protocol/exchange.js'
import { askedAddress, requesterOf } from '../../../src/dhcp/protocol/request-cases.js'
import { type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import type { Allocation } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { type Message, numberOf, packet, textOf } from '../messages.js'

const A = '10.1.0.150'
const B = '10.1.0.151'
const US = '10.1.0.11'
const RELAY = '10.1.0.1'

const selecting: Requester = { state: 'SELECTING', choseThisNode: true }
const selectingRelay: Requester = { state: 'SELECTING', choseThisNode: false }
const rebooting: Requester = { state: 'INIT-REBOOT', choseThisNode: false }
const renewing: Requester = { state: 'RENEWING', choseThisNode: false }
const rebinding: Requester = { state: 'REBINDING', choseThisNode: false }
const everybody = [selecting, selectingRelay, rebooting, renewing, rebinding]

const unsure = { isUnsure: true, needsProbe: true }
const probed = { needsProbe: true }
const server = { isOthersServer: true, needsProbe: true }
const running = { ...unsure, mayStillRun: true }

function unleased(is: Unleased['is'], facts: Partial<Unleased> = {}): Unleased {
  return {
    is,
    isUnsure: false,
    isOthersServer: false,
    needsProbe: false,
    hasAnswered: false,
    mayStillRun: false,
    ...facts,
  }
}

function answerOf(asker: Requester, address: AddressCase, probe: ProbeCase = 'not-made'): string {
  const step = decideRequest(asker, address, probe)
  return 'reason' in step ? `${step.type} ${step.reason}` : step.type
}

t.test('the fields of a REQUEST tell the state and the address', async t => {
  const table: [fields: Partial<Message>, isBroadcast: boolean, asker: Requester][] = [
    [{ server: US, requested: A }, true, selecting],
    [{ server: RELAY, requested: A, giaddr: RELAY }, false, selectingRelay],
    [{ requested: A }, true, rebooting],
    [{ ciaddr: A }, false, renewing],
    [{ ciaddr: A }, true, rebinding],
    [{ ciaddr: A, giaddr: RELAY }, false, rebinding],
    // RFC 2131 allows none of these.
    [{ ciaddr: A, requested: B }, false, renewing],
    [{ ciaddr: A, server: US }, false, { ...renewing, choseThisNode: true }],
    [{ ciaddr: A, server: US, requested: A }, false, { ...renewing, choseThisNode: true }],
    [{ ciaddr: B, server: US, requested: A }, true, selecting],
  ]
  for (const [fields, isBroadcast, asker] of table) {
    const request = readRequest(packet({ type: 'request', ...fields })) as Request
    const exchange = { request, arrival: { local: numberOf(US), isBroadcast } } as Exchange
    const address = askedAddress(request)
    t.strictSame(
      [textOf(address), requesterOf(exchange, address)],
      [A, asker],
      JSON.stringify(fields),
    )
  }
})

t.test('most addresses get the same answer in every state', async t => {
  const table: { readonly [is in Settled]: string } = {
    missing: 'silence damaged',
    'other-servers-offer': 'silence other-server',
    'off-wire': 'nak wrong-network',
    'in-other-scope': 'nak has-another',
    unserved: 'silence not-ours',
    'denied-and-ours': 'nak denied',
    'denied-and-not-ours': 'silence denied',
    'not-its-own': 'nak has-another',
    'ruled-out': 'nak not-its-range',
    'its-lease-outside': 'nak left-range',
    'its-former-static': 'nak static-ended',
    'others-outside': 'nak taken',
    'unknown-outside': 'silence not-ours',
    equipment: 'nak equipment',
    'its-lease': 'lease own-lease',
  }
  const own = { id: 7 } as Allocation
  for (const asker of everybody) {
    const answers = Object.keys(table).map(is => [is, answerOf(asker, { is: is as Settled })])
    t.strictSame(Object.fromEntries(answers), table, asker.state)
    const step = decideRequest(asker, { is: 'its-static', own }, 'not-made')
    t.strictSame(step, { type: 'promise', own })
  }
})

t.test("an address that is not the client's lease depends on the state", async t => {
  const table: [Unleased, selecting: string, rebooting: string, extending: string][] = [
    [unleased('free'), 'lease free', 'lease free', 'lease free'],
    [unleased('free', probed), 'probe', 'probe', 'lease free'],
    [unleased('free', { ...probed, hasAnswered: true }), 'nak in-use', 'probe', 'lease free'],
    [unleased('free', server), 'nak equipment', 'nak equipment', 'nak equipment'],
    [unleased('free', { ...server, ...unsure }), 'nak equipment', 'probe', 'lease free'],
    [unleased('spare', unsure), 'probe', 'probe', 'lease free'],
    [unleased('kept'), 'lease former-address', 'lease former-address', 'lease former-address'],
    [unleased('kept', unsure), 'probe', 'probe', 'lease former-address'],
    [unleased('in-doubt', probed), 'nak taken', 'nak taken', 'lease still-used'],
    [unleased('in-doubt', unsure), 'nak taken', 'probe', 'lease still-used'],
    [unleased('in-doubt', running), 'nak taken', 'probe', 'lease still-used'],
    [unleased('taken'), 'nak taken', 'nak taken', 'nak taken'],
    [unleased('taken', { isUnsure: true }), 'nak taken', 'nak taken', 'nak taken'],
  ]
  for (const [address, ...expected] of table) {
    const answers = [selecting, rebooting, renewing].map(asker => answerOf(asker, address))
    t.strictSame(answers, expected, JSON.stringify(address))
    t.equal(answerOf(rebinding, address), expected[2])
  }
  const answered = unleased('free', { ...probed, hasAnswered: true })
  t.equal(answerOf(selectingRelay, answered), 'probe', 'another node may have acknowledged it')
})

t.test('after a probe', async t => {
  const table: [Requester, Unleased, ProbeCase, string][] = [
    [selecting, unleased('free', probed), 'nobody', 'lease free'],
    [selecting, unleased('free', probed), 'busy', 'lease free'],
    [selecting, unleased('free', probed), 'impossible', 'lease free'],
    [selecting, unleased('free', probed), 'stranger', 'nak in-use'],
    [selecting, unleased('free', probed), 'maybe-client', 'nak in-use'],
    [selecting, unleased('free', unsure), 'likely-stranger', 'nak in-use'],
    [selecting, unleased('free', unsure), 'busy', 'silence probes-busy'],
    [selecting, unleased('free', unsure), 'impossible', 'silence unsure'],
    [selecting, unleased('spare', unsure), 'impossible', 'lease free'],
    [selecting, unleased('kept', unsure), 'impossible', 'lease former-address'],
    [selecting, unleased('taken'), 'nobody', 'nak taken'],
    [selectingRelay, unleased('free', probed), 'maybe-client', 'lease free'],
    [selectingRelay, unleased('free', unsure), 'likely-stranger', 'nak-and-probe-again in-use'],
    [rebooting, unleased('free', probed), 'busy', 'lease free'],
    [rebooting, unleased('free', probed), 'stranger', 'nak in-use'],
    [rebooting, unleased('free', probed), 'maybe-client', 'lease free'],
    [rebooting, unleased('free', unsure), 'likely-stranger', 'nak-and-probe-again in-use'],
    [rebooting, unleased('free', unsure), 'busy', 'silence probes-busy'],
    [rebooting, unleased('free', unsure), 'impossible', 'lease free'],
    [rebooting, unleased('free', { ...server, ...unsure }), 'nobody', 'lease free'],
    [rebooting, unleased('free', { ...server, ...unsure }), 'impossible', 'nak taken'],
    [rebooting, unleased('in-doubt', unsure), 'nobody', 'lease still-used'],
    [rebooting, unleased('in-doubt', unsure), 'impossible', 'nak taken'],
    [rebooting, unleased('in-doubt', running), 'nobody', 'nak taken'],
    [rebooting, unleased('in-doubt', running), 'client', 'lease still-used'],
  ]
  for (const [asker, address, probe, expected] of table)
    t.equal(answerOf(asker, address, probe), expected, JSON.stringify([asker, address, probe]))
})
