// Generators of the commands for the cluster itself: its members, its clock, its users and their secrets.

import {
  INVITATIONS_MAX,
  invitationId,
  roles,
  SEALED_PREFIX,
  secretKinds,
} from '../../../src/ledger/index.js'
import { HOUR_MS } from '../world.js'
import { narrowing } from './access-generators.js'
import type { Draw, Generators } from './draw.js'

export const clusterGenerators = {
  genesis: draw => ({ clusterId: 7, clusterUuid: draw.uid(), members: [] }),
  'effects.switch': draw => ({ on: draw.chance(0.5) }),
  'data.confirm': () => ({}),
  'clock.set': draw => ({
    // A correction mostly follows downtime, as that is where the two meet.
    ...(draw.chance(draw.reads.cluster()?.time?.waitingMs ? 0.15 : 0.6)
      ? { how: 'standstill', byMs: 2 * HOUR_MS, ...(draw.chance(0.2) && { isBrief: true }) }
      : { how: 'clocks', byMs: draw.oneOf(-40, -1, 1, 40) * HOUR_MS }),
    corrections: draw.rarely(99, draw.reads.cluster()?.time?.corrections ?? 0),
  }),
  'clock.pause': draw => {
    const untilMs = draw.nowMs - (draw.reads.cluster()?.time?.addedMs ?? 0)
    return { sinceMs: untilMs - draw.rarely(0, draw.oneOf(10_000, HOUR_MS)), untilMs }
  },
  'clock.move': draw => ({ rowsMax: draw.rowsMax() }),
  'clock.settle': draw => ({
    keep: draw.chance(0.5),
    ...(draw.chance(0.3) && { isConfirmed: true }),
  }),

  'member.add': draw => ({
    nodeId: draw.integer(1, 5),
    raftAddress: raftAddress(draw),
    apiAddress: '',
    replaces: draw.oneOf(null, nodeId(draw)),
    ...draw.some({ inPlace: true, voting: draw.chance(0.3) }, 0.2),
  }),
  'member.update': draw => ({
    nodeId: nodeId(draw),
    set: draw.some({ raftAddress: raftAddress(draw), apiAddress: 'n:8080', dataUuid: draw.uid() }),
  }),
  'member.remove': draw => ({ nodeId: nodeId(draw), ...draw.some({ forced: true }) }),
  'member.keep': draw => ({ nodeId: nodeId(draw) }),
  'member.set-voting': draw => ({
    nodeId: nodeId(draw),
    voting: draw.chance(0.4),
    forced: draw.chance(0.3),
  }),
  'member.forget': draw => ({ nodeId: nodeId(draw) }),

  'invitation.create': draw => ({
    hashes: draw.list(0, draw.rarely(INVITATIONS_MAX, 2), () => `${draw.integer(1, 9999)}-hash`),
    replaces: draw.oneOf(null, null, nodeId(draw)),
    ...draw.some({ voting: draw.chance(0.3) }),
  }),
  'invitation.use': draw => ({
    hash: invitationHash(draw),
    nonceHash: draw.rarely('another', 'nonce'),
    raftAddress: raftAddress(draw),
    apiAddress: 'n:8080',
  }),
  'invitation.revoke': draw => ({ id: invitationId({ hash: invitationHash(draw) }) }),
  'invitation.end': () => ({}),

  'user.bootstrap': newUser,
  'user.create': draw => ({
    ...newUser(draw),
    role: draw.oneOf('admin', ...roles.names),
    theme: 'light',
  }),
  'user.update': draw => ({
    ...draw.target(draw.users()),
    set: draw.some({
      email: newUser(draw).email,
      role: draw.oneOf(...roles.names),
      theme: 'dark',
      isActive: draw.chance(0.7),
      passwordHash: 'another-hash',
    }),
  }),
  'user.delete': draw => draw.target(draw.users()),
  'login.record': draw => ({
    userId: draw.id(draw.users()),
    failuresKey: draw.name(),
    renewedHash: draw.text(),
  }),
  'login.fail': draw => ({
    userId: draw.oneOf(null, draw.id(draw.users())),
    failuresKey: draw.name(),
    windowMs: HOUR_MS,
    lockAfter: draw.integer(1, 2),
    lockMs: HOUR_MS,
  }),
  'api-token.create': draw => ({
    userId: draw.id(draw.users()),
    description: draw.text(),
    hash: draw.uid(),
    hint: 'ipam_1',
    addresses: draw.list(0, 1, () => draw.cidr()),
    ttlMs: draw.ttlMs(),
    ...draw.some({ expiresMs: draw.nowMs + HOUR_MS, narrowing: narrowing(draw), isLogin: true }),
  }),
  'api-token.revoke': draw => ({ id: draw.id(draw.reads.rows.apiTokens.all()) }),
  'access-token.revoke': draw => ({ tokenId: draw.name(), expiresMs: draw.nowMs + HOUR_MS }),
  'signing-key.rotate': draw => ({
    id: draw.name(),
    secret: secret(draw),
    keepMs: draw.oneOf(0, HOUR_MS),
    onlyFirst: draw.chance(0.3),
  }),
  'identity.tidy': draw => ({ failuresBeforeMs: draw.beforeMs(), rowsMax: draw.rowsMax() }),
  'settings.update': draw => ({
    ifRevision: draw.ifRevision(),
    set: draw.some(
      {
        smtpHost: draw.oneOf(null, 'mail.example', 'mail.example'),
        smtpPort: draw.rarely(0, 25),
        smtpUser: draw.text(),
        smtpPassword: draw.oneOf(null, secret(draw)),
        smtpFrom: 'ipam@example.com',
        alertEmail: 'noc@example.com',
        backupRetentionDays: draw.oneOf(null, 7),
      },
      0.7,
    ),
  }),
  'secret.seal': draw => ({
    what: draw.oneOf(...secretKinds.names),
    id: draw.oneOf(
      draw.name(),
      '1',
      String(draw.reads.catalogue().settings().smtpPasswordRevision),
    ),
    sealed: `${SEALED_PREFIX}nonce.again`,
  }),
} satisfies Partial<Generators>

export function secret(draw: Draw): string {
  return `${draw.oneOf('', SEALED_PREFIX)}a-secret-that-is-long-enough-to-sign`
}

function nodeId(draw: Draw): number {
  return draw.id((draw.reads.cluster()?.members ?? []).map(({ nodeId: id }) => ({ id })))
}

function invitationHash(draw: Draw): string {
  const invitations = draw.reads.cluster()?.invitations ?? []
  return draw.oneOf('unknown', ...invitations.slice(-4).map(({ hash }) => hash))
}

function raftAddress(draw: Draw): string {
  return `n${draw.integer(1, 5)}:5001`
}

function newUser(draw: Draw) {
  const username = draw.name()
  return { username, email: `${username}@example.com`, passwordHash: 'a-hash' }
}
