// Tests that the numbers in docs/reference/limits.md match the constants in the code.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PASSWORD_CHARS_MAX, PASSWORD_CHARS_MIN } from '../../src/auth/password-rules.js'
import { RETRY_AFTER_MAX_MS } from '../../src/effects/webhooks/retry-after.js'
import { WORKBOOK_CAPS } from '../../src/export/workbook.js'
import { defaultHttpOptions as http, PAGE_LIMIT_MAX } from '../../src/http/options.js'
import { EXPIRES_DAYS_MAX } from '../../src/http/surfaces/region/reservations/reservation-schemas.js'
import {
  CELLS_MAX,
  DHCP_SETTINGS_MAX,
  NAMES_MAX,
  READING_CAPS,
  ROWS_MAX,
} from '../../src/import/limits.js'
import { HOLD_HOURS_MAX } from '../../src/ledger/core/checks.js'
import {
  BULK_STEPS_MAX,
  COMMAND_ROWS_MAX,
  TRANSACTION_ROWS_MAX,
} from '../../src/ledger/declarations/limits.js'
import * as catalogue from '../../src/ledger/features/catalogue/commands.js'
import { MEMBERS_MAX, REMOVED_MEMBERS_MAX } from '../../src/ledger/features/cluster/commands.js'
import { INVITATIONS_MAX } from '../../src/ledger/features/cluster/invitations.js'
import { ZONES_MAX } from '../../src/ledger/features/dns/entities.js'
import * as identity from '../../src/ledger/features/identity/commands.js'
import { IMPORTS_MAX } from '../../src/ledger/features/imports/commands.js'
import * as jobs from '../../src/ledger/features/jobs/commands.js'
import { VRFS_MAX } from '../../src/ledger/features/networks/vrfs.js'
import * as personal from '../../src/ledger/features/personal/commands.js'
import * as regions from '../../src/ledger/features/regions/commands.js'
import * as webhooks from '../../src/ledger/features/webhooks/commands.js'
import { IMPORT_BYTES_MAX } from '../../src/lib/import-size.js'
import * as includes from '../../src/lib/includes/expansion.js'
import { PDF_CAPS } from '../../src/reports/pdf.js'
import { defaultServiceOptions, UNDO_CHANGES_MAX } from '../../src/service/index.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

const { ipam, api, search, download } = http.limits

/** The start of a table row, and the numbers that it must contain, in order. */
const expected: readonly (readonly [row: string, ...numbers: number[]])[] = [
  ['nodes', MEMBERS_MAX],
  ['ids of removed nodes', REMOVED_MEMBERS_MAX],
  ['invitations', INVITATIONS_MAX],
  ['DNS zones', ZONES_MAX],
  ['VRFs', VRFS_MAX],
  ['allocations and reservations inside', COMMAND_ROWS_MAX],
  ['blocks inside', COMMAND_ROWS_MAX],
  ['your own', COMMAND_ROWS_MAX],
  ['steps of a transaction', BULK_STEPS_MAX],
  ['changes of a transaction', TRANSACTION_ROWS_MAX],
  ['changes in the [undo of an action]', UNDO_CHANGES_MAX],
  ['`hold_hours`', HOLD_HOURS_MAX],
  ['tags with a definition', catalogue.TAGS_MAX],
  ['custom fields with a definition', catalogue.CUSTOM_FIELDS_MAX],
  ['options of a select', catalogue.FIELD_OPTIONS_MAX],
  ['users', identity.USERS_MAX],
  ['permanent tokens', identity.API_TOKENS_OF_USER_MAX],
  ['characters of a password', PASSWORD_CHARS_MIN, PASSWORD_CHARS_MAX],
  ['countries', regions.COUNTRIES_MAX],
  ['hosts in one', regions.HOSTS_OF_BATCH_MAX],
  ['comments', regions.COMMENTS_MAX],
  ['resources tagged', jobs.TAGGED_BY_JOB_MAX, jobs.TAGGED_AT_ONCE_MAX],
  ['tag jobs', jobs.JOBS_MAX],
  ['days that', EXPIRES_DAYS_MAX],
  ['shares', personal.SHARES_MAX],
  ['saved filters', personal.SAVED_FILTERS_MAX, personal.CRITERIA_BYTES_MAX],
  ['bytes of a user', personal.PREFERENCES_BYTES_MAX],
  ['notification rules', personal.RULES_MAX, personal.RULE_RESOURCES_MAX],
  ['notifications', personal.NOTIFICATIONS_MAX],
  ['webhooks', webhooks.WEBHOOKS_MAX, webhooks.WEBHOOKS_OF_CLUSTER_MAX],
  ['events of a webhook', webhooks.PENDING_MAX],
  ['pause of a webhook', RETRY_AFTER_MAX_MS / 1000],
  ['`Authorization` header', webhooks.AUTHORIZATION_CHARACTERS_MAX],
  ['file of an import', IMPORT_BYTES_MAX / 2 ** 20, ROWS_MAX],
  [
    'includes of',
    includes.INCLUDE_DEPTH_MAX,
    includes.INCLUDES_MAX,
    includes.EXPANDED_BYTES_MAX / 2 ** 20,
  ],
  ['settings in a DHCP', DHCP_SETTINGS_MAX],
  ['names that an import', NAMES_MAX, includes.EXPANDED_BYTES_MAX / 2 ** 20],
  ['cells of an imported', CELLS_MAX],
  ['reading an import', READING_CAPS.memoryMb, READING_CAPS.timeMs / 1000],
  ['writing a workbook', WORKBOOK_CAPS.memoryMb, WORKBOOK_CAPS.timeMs / 1000],
  ['writing a PDF', PDF_CAPS.memoryMb, PDF_CAPS.timeMs / 1000],
  ['imports kept', IMPORTS_MAX],
  ['headers', http.headersMax, http.headerBytesMax / 1024],
  ['open connections', http.connectionsMax],
  ['watch streams', defaultServiceOptions.watchersMax],
  ['long lists', http.listsMax],
  ['rows of a PDF', http.reports.pdfRowsMax],
  ['rows of a page', PAGE_LIMIT_MAX],
  ['`/api`, without', api.points],
  ['searches', search.points],
  ['exports', download.points],
  ['`/ipam`', ipam.perMinute],
  ['dashboards', ipam.dashboardPerMinute],
  ['reads under', ipam.queriesPerHour],
  ['bulk operations', ipam.bulkPerHour],
  ['new reservations', ipam.reservationsPerHour],
  ['new shares', ipam.sharesPerHour],
  ['new notification rules', ipam.rulesPerHour],
  ['new webhooks', ipam.webhooksPerHour],
  ['failed logins', defaultServiceOptions.login.failuresMax],
]

t.test('the documented limits match the code', async t => {
  const page = readFileSync(join(projectRoot(), 'docs/reference/limits.md'), 'utf8')
  const rows = page.split('\n').filter(line => line.startsWith('| '))
  for (const [rowStart, ...numbers] of expected) {
    const row = rows.find(line => line.startsWith(`| ${rowStart}`)) ?? ''
    const documented = [...(row.split(' | ')[1] ?? '').matchAll(/\d[\d,]*/g)]
    const first = documented
      .slice(0, numbers.length)
      .map(([text]) => Number(text.replaceAll(',', '')))
    t.same(first, numbers, row || `no row begins with "${rowStart}"`)
  }
})
