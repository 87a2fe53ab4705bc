// A test ledger with four users: root (id 1) is an admin, ann (2) and ben (3) are managers, joe (4) is read-only.
import { World } from './world.js'

export function worldOfUsers(world = new World()): World {
  const password = { passwordHash: 'h' }
  world.result({ type: 'user.bootstrap', username: 'root', email: 'r@x.y', ...password })
  for (const [username, role] of [
    ['ann', 'manager'],
    ['ben', 'manager'],
    ['joe', 'user'],
  ] as const) {
    const facts = { email: `${username}@x.y`, role, theme: 'light', ...password } as const
    world.result({ type: 'user.create', username, ...facts })
  }
  return world
}
