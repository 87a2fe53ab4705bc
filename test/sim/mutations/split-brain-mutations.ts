// Bugs in the split-brain rules, which the `admin` scenario must find.
import type { Mutation } from './mutations.js'

export const splitBrainMutations: readonly Mutation[] = [
  {
    name: 'serve-beside-a-working-cluster',
    foundAt: 15,
    foundIn: 'admin',
    module: 'src/split-brain/transition',
    edits: [{ find: 'findWorkingCluster(own, meetings) ??', replace: '' }],
  },
  {
    name: 'serve-beside-a-sibling',
    foundAt: 7,
    foundIn: 'admin',
    module: 'src/split-brain/transition',
    edits: [{ find: '?? sibling', replace: '' }],
  },
  {
    name: 'forget-the-first-write',
    foundAt: 64,
    foundIn: 'admin',
    module: 'src/split-brain/stored-identity',
    edits: [{ find: "without(identity, 'unusedAtStart')", replace: 'identity' }],
  },
  {
    name: 'found-beside-a-working-cluster',
    foundAt: 11,
    foundIn: 'admin',
    module: 'src/split-brain/stored-identity',
    edits: [{ find: "case 'founded':", replace: "case 'founded': return identity;" }],
  },
  {
    name: 'forget-a-leader-beside-a-recovery',
    foundAt: 8,
    foundIn: 'admin',
    module: 'src/split-brain/recovery-check',
    edits: [{ find: 'if (state.hasLeader)', replace: 'if (false)' }],
  },
  {
    name: 'overlook-a-recovery',
    foundAt: 22,
    foundIn: 'admin',
    module: 'src/split-brain/recovery-check',
    edits: [{ find: "foreign?.kind !== 'recovered'", replace: 'true' }],
  },
  {
    name: 'poll-former-addresses-once',
    foundAt: 17,
    foundIn: 'admin',
    module: 'src/split-brain/former-member-poll',
    edits: [{ find: 'view.nowMs + ASK_AGAIN_MS', replace: 'Infinity' }],
  },
  {
    name: 'stay-silent-behind-nat',
    foundAt: 6,
    foundIn: 'admin',
    module: 'src/split-brain/queries',
    edits: [{ find: "poll.type === 'unconfirmed'", replace: 'false' }],
  },
  {
    name: 'resume-without-effect',
    foundAt: 6,
    foundIn: 'admin',
    module: 'src/split-brain/stored-identity',
    edits: [
      {
        find: "case 'resumed':",
        replace: "case 'resumed': return without(identity, 'stoppedBy');",
      },
    ],
  },
  {
    name: 'admit-a-clone',
    foundAt: 4,
    foundIn: 'admin',
    module: 'src/split-brain/admission',
    edits: [{ find: '|| probed?.isAnotherAlive', replace: '' }],
  },
]
