// Checks the tables of teams and grants, and the columns that users and tokens have for access.
import { levels, scopeKinds } from '../../ledger/index.js'
import { type ColumnRule, invalidJsonSql } from './column-rule.js'

const [CIDR, POOL] = [scopeKinds.codeOf('cidr'), scopeKinds.codeOf('number-pool')]

/** What decoding relies on. */
export const accessColumns: readonly ColumnRule[] = [
  {
    table: 'teams',
    noun: 'Team',
    violation: `${invalidJsonSql('user_ids', 'array')} OR ${invalidJsonSql('groups', 'array')}`,
    message: 'has users or groups that are not a list',
  },
  {
    table: 'grants',
    noun: 'Grant',
    violation: `level NOT BETWEEN 0 AND ${levels.highest} OR scope_kind NOT BETWEEN 0 AND ${scopeKinds.highest}
      OR (scope_kind = ${CIDR}) = (scope_cidr IS NULL) OR (user_id IS NULL) = (team_id IS NULL)`,
    message: 'has a holder, scope or level that cannot be read',
  },
  {
    table: 'users',
    noun: 'User',
    violation: `${invalidJsonSql('groups', 'array')} OR (identity_issuer IS NULL) <> (identity_subject IS NULL)`,
    message: 'has an identity or groups that cannot be read',
  },
  {
    table: 'api_tokens',
    noun: 'Token',
    violation: `${invalidJsonSql('narrowing_scopes', 'array')} OR narrowing_level NOT BETWEEN 0 AND ${levels.highest}
      OR (narrowing_scopes IS NULL) <> (narrowing_level IS NULL)`,
    message: 'has a narrowing that cannot be read',
  },
]

export const accessConsistencyRules: readonly ColumnRule[] = [
  {
    table: 'teams',
    noun: 'Team',
    violation:
      'EXISTS (SELECT 1 FROM json_each(user_ids) WHERE value NOT IN (SELECT users.id FROM users))',
    message: 'lists a user who does not exist',
  },
  {
    table: 'grants',
    noun: 'Grant',
    violation: `NOT EXISTS (SELECT 1 FROM users WHERE users.id = user_id)
      AND NOT EXISTS (SELECT 1 FROM teams WHERE teams.id = team_id)`,
    message: 'is for a user or team that does not exist',
  },
  {
    table: 'grants',
    noun: 'Grant',
    violation: `CASE scope_kind WHEN ${POOL} THEN scope_id NOT IN (SELECT id FROM number_pools)
      WHEN ${scopeKinds.codeOf('zone')} THEN scope_id NOT IN (SELECT id FROM zones)
      ELSE scope_id NOT IN (SELECT id FROM vrfs) END`,
    message: 'is on a VRF, pool or zone that does not exist',
  },
  {
    table: 'users',
    noun: 'User',
    violation: `identity_issuer IS NOT NULL
      AND id NOT IN (SELECT min(id) FROM users GROUP BY identity_issuer, identity_subject)`,
    message: 'has the identity of another user',
  },
]
