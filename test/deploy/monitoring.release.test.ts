// Tests the alert rules with promtool, and checks with a real Prometheus that three real nodes provide the metrics that
// the alerts and the dashboard use.

import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { startDnsNodes } from '../dns/nodes.js'
import { fetchBackup } from '../support/backup-key.js'
import { freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { startCluster, temporaryDirectory } from '../system/cluster-of-three.js'
import { allocate, call, createNetwork } from '../system/http.js'
import { until } from '../system/until.js'

const deployDirectory = join(projectRoot(), 'deploy')
const alerts = join(deployDirectory, 'prometheus', 'alerts.yaml')
const skip = spawnSync('promtool', ['--version']).status === 0 ? false : 'promtool is not installed'

type Rules = {
  readonly groups: readonly { readonly rules: readonly { readonly expr: string }[] }[]
}
type Dashboard = {
  readonly panels: readonly { readonly targets: readonly { readonly expr: string }[] }[]
}
const rules = (parse(readFileSync(alerts, 'utf8')) as Rules).groups.flatMap(group => group.rules)
const dashboard = JSON.parse(
  readFileSync(join(deployDirectory, 'grafana', 'ipam.json'), 'utf8'),
) as Dashboard
const dashboardQueries = dashboard.panels.flatMap(panel =>
  panel.targets.map(({ expr }) => expr.replaceAll('$job', 'ipam')),
)
const PROBES = ['/livez', '/readyz', '/metrics', '/health', '/api/health', '/api/v1/health']

t.test('each alert fires on its condition', { skip }, async t => {
  const directory = temporaryDirectory(t)
  copyFileSync(alerts, join(directory, 'alerts.yaml'))
  const tests = join(directory, 'alerts.test.yaml')
  copyFileSync(join(projectRoot(), 'test', 'deploy', 'alerts.test.yaml'), tests)
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', tests])
  t.equal(status, 0, `${stdout}${stderr}`)
  const testedAlerts = new Set(readFileSync(tests, 'utf8').match(/(?<=alertname: )\w+/g))
  t.equal(testedAlerts.size, rules.length, 'every alert is tested')
})

t.test('health checks and scrapes neither hide errors nor count as errors', { skip }, async t => {
  const { urls } = await startCluster(t)
  const [url = ''] = urls
  for (const path of [...PROBES, '/api/v1/networks']) t.equal((await call(url, path)).status, 200)
  const page = String((await call(url, '/metrics')).body)
  const counted = (page.match(/(?<=^http_requests_total\{).*status="200"/gm) ?? []).map(
    labels => `{job="ipam",${labels}}`,
  )
  const [client = ''] = counted.filter(labels => labels.includes('/api/v1/networks'))
  const probes = counted.filter(labels => PROBES.some(path => labels.includes(`"${path}"`)))
  t.equal(probes.length, PROBES.length, 'the node counts each under its path')
  const failing = (labels: string) => labels.replace('"200"', '"503"')
  // One request of a client a minute, among ten a second to each probe.
  const traffic = (clientLabels: string, probeLabels: readonly string[]) => [
    { series: `http_requests_total${clientLabels}`, values: '0+1x20' },
    ...probeLabels.map(labels => ({ series: `http_requests_total${labels}`, values: '0+600x20' })),
  ]
  const at = { eval_time: '15m', alertname: 'IpamErrors' }
  const alert = {
    exp_labels: { severity: 'page', job: 'ipam' },
    exp_annotations: {
      summary: "100% of the clients' requests end in a 5xx",
      runbook: 'docs/operate/troubleshooting.md#requests-get-503',
    },
  }
  const requestQueries = dashboardQueries.filter(query => query.includes('http_request'))
  const probesAlone = [
    'http_requests_total',
    'http_request_seconds_sum',
    'http_request_seconds_count',
  ]
    .flatMap(name => probes.map(labels => `${name}${labels}`))
    .concat(
      probes.map(labels => `http_request_seconds_bucket${labels.replace('}', ',le="+Inf"}')}`),
    )
  const tests = [
    {
      input_series: traffic(failing(client), probes),
      alert_rule_test: [{ ...at, exp_alerts: [alert] }],
    },
    { input_series: traffic(client, probes.map(failing)), alert_rule_test: [at] },
    {
      input_series: probesAlone.map(series => ({ series, values: '0+600x20' })),
      promql_expr_test: requestQueries.map(query => ({
        expr: query.replaceAll('$__rate_interval', '5m'),
        eval_time: '15m',
        exp_samples: [],
      })),
    },
  ].map(test => ({ interval: '1m', ...test }))
  const file = join(temporaryDirectory(t), 'probes.test.yaml')
  writeFileSync(file, JSON.stringify({ rule_files: [alerts], tests }))
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file])
  t.equal(status, 0, `${stdout}${stderr}`)
})

t.test(
  'real nodes provide every metric that the alerts and the dashboard use',
  { skip },
  async t => {
    // With DNS, as one alert is about it.
    const urls = (await startDnsNodes(t, 3)).map(node => node.url)
    const [first = ''] = urls
    const prometheus = await startPrometheus(temporaryDirectory(t))
    const { id } = await createNetwork(first, '10.0.0.0/24')
    await call(first, `/api/v1/networks/${id}/dhcp`, { method: 'PUT', body: {} })
    await (await fetchBackup(first)).arrayBuffer()

    // The leader reports the failure tolerance only after its first periodic check of the cluster.
    const exposed = await until('the leader has checked the cluster', async () => {
      const pages = await Promise.all(urls.map(url => call(url, '/metrics')))
      const names = new Set(pages.flatMap(({ body }) => String(body).match(/^\w+/gm) ?? []))
      return names.has('ipam_failures_tolerated') && names
    })
    // No node has the metrics of `ipam zone push`. The tests of that command check them.
    for (const { expr } of rules.filter(rule => !rule.expr.includes('ipam_dns_push_')))
      for (const name of metricsIn(expr)) t.ok(name === 'up' || exposed.has(name), name)

    for (const expr of dashboardQueries) {
      const query = expr.replaceAll('$__rate_interval', '20s')
      await until(`there is a value for ${query}`, async () => {
        await allocate(first, { network_id: id })
        return (await valuesOf(query)).some(value => value !== 'NaN')
      })
    }

    async function valuesOf(query: string): Promise<string[]> {
      const path = `/api/v1/query?query=${encodeURIComponent(query)}`
      const { status, body } = await call(prometheus, path)
      if (status !== 200) throw new Error(JSON.stringify(body))
      const { data } = body as { data: { result: { value: [number, string] }[] } }
      return data.result.map(({ value }) => value[1])
    }

    /** Starts Prometheus with the shipped configuration, scraping this cluster. @returns its URL */
    async function startPrometheus(directory: string): Promise<string> {
      const [port] = await freePorts(1)
      const targets = urls.map(url => `"${new URL(url).host}"`).join(', ')
      const file = join(directory, 'prometheus.yaml')
      const text = readFileSync(join(deployDirectory, 'prometheus', 'prometheus.yaml'), 'utf8')
        .replace(/targets: \[.*\]/, `targets: [${targets}]`)
        .replace('scrape_interval: 15s', 'scrape_interval: 1s')
      writeFileSync(file, text)
      copyFileSync(alerts, join(directory, 'alerts.yaml'))
      execFileSync('promtool', ['check', 'config', file])
      const child = spawn(
        'prometheus',
        [
          `--config.file=${file}`,
          `--storage.tsdb.path=${join(directory, 'prometheus')}`,
          `--web.listen-address=127.0.0.1:${port}`,
        ],
        { stdio: 'ignore' },
      )
      const ended = new Promise(resolve => child.once('exit', resolve))
      t.teardown(() => {
        child.kill('SIGKILL')
        return ended
      })
      const url = `http://127.0.0.1:${port}`
      await until('Prometheus is ready', async () => (await fetch(`${url}/-/ready`)).ok)
      return url
    }
  },
)

/** The metric names in a PromQL expression: what remains without labels, ranges, functions and keywords. */
function metricsIn(expression: string): string[] {
  const bare = expression
    .replace(/\{[^}]*\}|\[[^\]]*\]/g, '')
    .replace(/\b(by|without|on|ignoring) *\([^)]*\)/g, '')
  const names = bare.match(/\b[a-z_]\w*\b(?! *\()/g) ?? []
  return names.filter(name => !['and', 'or', 'unless'].includes(name))
}
