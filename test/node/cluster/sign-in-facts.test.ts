// Which differences in the members' options count as a disagreement on sign-in.

import { loadConfig, type OptionKey } from '../../../src/config/index.js'
import { signInFacts } from '../../../src/node/cluster/sign-in-facts.js'
import { t } from '../../support/tap.js'

type Flags = { readonly [Key in OptionKey]?: unknown }

function factsOf(flags: Flags): Map<string, string> {
  return new Map(signInFacts(loadConfig({ file: null, environment: {}, flags }).config))
}

t.test('options that decide who gets in differ; order, paths and spelling do not', async t => {
  const rows: [Flags, Flags, string[]][] = [
    [{ 'auth.core': 'open' }, { 'auth.core': 'required' }, ['auth.core']],
    [{ 'auth.core': 'open' }, {}, ['auth.core']],
    [{ 'auth.password_users': ['admin'] }, {}, ['auth.password_users']],
    [{ 'auth.roles.admin': ['a', 'b'] }, { 'auth.roles.admin': ['b', 'a'] }, []],
    [{ 'auth.access_ttl': '60m' }, {}, []],
    [{ 'auth.admin_password_file': 'password' }, { 'log.level': 'debug' }, []],
  ]
  for (const [one, other, keys] of rows) {
    const others = factsOf(other)
    const differing = [...factsOf(one)].filter(([key, value]) => others.get(key) !== value)
    t.same(
      differing.map(([key]) => key),
      keys,
      JSON.stringify(one),
    )
  }
})
