// Which role has which permission.

import { type OfficeFunction, officePermissions, permits } from '../../src/auth/index.js'
import type { Role } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'

/** What each role may do in the office API (`/api`). Columns: admin, manager, read-only user. */
const matrix: readonly (readonly [OfficeFunction, string])[] = [
  ['view IPs', '✓ ✓ ✓'],
  ['allocate IPs', '✓ ✓ ✗'],
  ['release IPs', '✓ ✓ ✗'],
  ['manage subnets', '✓ ✓ ✗'],
  ['user management', '✓ ✗ ✗'],
  ['system configuration', '✓ ✗ ✗'],
  ['view reports', '✓ ✓ ✓'],
  ['export data', '✓ ✓ ✗'],
]
const roles: readonly Role[] = ['admin', 'manager', 'user']

t.test('every role may do what the matrix says, and no more', async t => {
  for (const [name, cells] of matrix) {
    for (const [column, role] of roles.entries()) {
      const expected = cells.split(' ')[column] === '✓'
      t.equal(permits(role, officePermissions[name]), expected, `${role}: ${name}`)
    }
  }
})

t.test('officePermissions lists exactly the rows of the matrix', async t => {
  t.strictSame(
    Object.keys(officePermissions),
    matrix.map(([name]) => name),
  )
})

t.test('an admin has every permission, a manager all but admin, and a user only read', async t => {
  const all = ['read', 'allocate', 'release', 'update', 'admin'] as const
  const granted = (role: Role) => all.filter(permission => permits(role, permission))
  t.strictSame(granted('admin'), all)
  t.strictSame(granted('manager'), ['read', 'allocate', 'release', 'update'])
  t.strictSame(granted('user'), ['read'])
})
