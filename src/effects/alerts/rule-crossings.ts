// Finds notification rules whose threshold was crossed in either direction. A rule watches the utilization of regions
// (10.X.Y.0/24 networks) or countries (ranges of X). It uses the same threshold test as the state machine, so
// that commands are only proposed for real crossings, and an idle cluster writes nothing to its log.
import {
  type Country,
  type Crossing,
  HOSTS_PER_REGION,
  isThresholdReached,
  type Network,
  type NotificationRule,
  ruleAppliesTo,
} from '../../ledger/index.js'

/** The queries that the scan needs. `personal` is the data that belongs to single users, such as their rules. */
export type RuleReads = {
  readonly personal: {
    activeRules(page: {
      readonly afterId: number
      readonly limit: number
    }): readonly NotificationRule[]
    /** The resources for which the rule has already fired. */
    crossingsOf(ruleId: number): readonly Crossing[]
  }
  readonly regions: {
    countries(): readonly Country[]
    regions(): Iterable<Network>
    regionFigures(networkId: number): { readonly allocated: number } | null
    /** The number of regions and of allocated addresses, each indexed by X. */
    regionTotals(): { readonly regions: readonly number[]; readonly allocated: readonly number[] }
  }
}

type ResourceType = Crossing['resourceType']
/** A rule, and the resources it has already fired for that this scan has not visited yet. */
type WatchedRule = {
  readonly rule: NotificationRule
  readonly notified: Readonly<Record<ResourceType, Set<number>>>
}

const PAGE_ROWS = 200
/** 100 % in hundredths of a percent. */
const FULL_UTILIZATION = 10_000

/**
 * Yields once per row checked so that the caller can pause; null means the row needs no action. Scans the regions once
 * in total, not once per rule.
 * @param hasUser whether a rule may still act for its user
 */
export function* crossingsToReview(
  reads: RuleReads,
  hasUser: (userId: number) => boolean,
): Generator<Crossing | null, void> {
  const watchedRules: WatchedRule[] = []
  for (const rule of activeRules(reads)) {
    if (hasUser(rule.userId)) watchedRules.push(watchedRuleOf(rule, reads))
    yield null
  }
  yield* scan(watchedRules, 'country', countryUsages(reads, watchedRules))
  yield* scan(watchedRules, 'region', regionUsages(reads, watchedRules))
  for (const { rule, notified } of watchedRules) {
    for (const id of notified.country) yield crossingOf(rule, 'country', id)
    for (const id of notified.region) yield crossingOf(rule, 'region', id)
  }
}

function* activeRules({ personal }: RuleReads): Generator<NotificationRule, void> {
  for (let afterId = 0; ;) {
    const rules = personal.activeRules({ afterId, limit: PAGE_ROWS })
    yield* rules
    if (rules.length < PAGE_ROWS) return
    afterId = rules.at(-1)?.id ?? afterId
  }
}

function watchedRuleOf(rule: NotificationRule, { personal }: RuleReads): WatchedRule {
  const notified = { country: new Set<number>(), region: new Set<number>() }
  for (const { resourceType, resourceId } of personal.crossingsOf(rule.id))
    notified[resourceType].add(resourceId)
  return { rule, notified }
}

/** Removes each visited resource from `notified`. Whatever remains was deleted or is no longer watched. */
function* scan(
  watchedRules: readonly WatchedRule[],
  kind: ResourceType,
  usages: Iterable<ResourceUsage>,
): Generator<Crossing | null, void> {
  const ofKind = watchedRules.filter(({ rule }) => appliesToKind(rule, kind))
  for (const { id, utilization } of usages) {
    let hasYielded = false
    for (const { rule, notified } of ofKind) {
      if (!ruleAppliesTo(rule, kind, id)) continue
      const wasNotified = notified[kind].delete(id)
      if (isThresholdReached(rule, utilization) === wasNotified) continue
      hasYielded = true
      yield crossingOf(rule, kind, id)
    }
    if (!hasYielded) yield null
  }
}

type ResourceUsage = { readonly id: number; readonly utilization: number }

function* countryUsages(
  { regions }: RuleReads,
  watchedRules: readonly WatchedRule[],
): Generator<ResourceUsage, void> {
  if (!watchedRules.some(({ rule }) => appliesToKind(rule, 'country'))) return
  const totals = regions.regionTotals()
  for (const { id, xFirst, xLast } of regions.countries()) {
    const sum = (list: readonly number[]) =>
      list.slice(xFirst, xLast + 1).reduce((total, count) => total + count, 0)
    yield { id, utilization: utilizationBasisPoints(sum(totals.allocated), sum(totals.regions)) }
  }
}

/** Utilization of all regions, or only of the listed ones if every rule lists its regions. */
function* regionUsages(
  { regions }: RuleReads,
  watchedRules: readonly WatchedRule[],
): Generator<ResourceUsage, void> {
  const rules = watchedRules.map(({ rule }) => rule).filter(rule => appliesToKind(rule, 'region'))
  if (rules.length === 0) return
  const listedIds = new Set(rules.flatMap(({ resourceIds }) => resourceIds))
  const wantsAll = rules.some(({ resourceIds }) => resourceIds.length === 0)
  for (const id of wantsAll ? idsOf(regions.regions()) : listedIds) {
    const figures = regions.regionFigures(id)
    if (figures !== null) yield { id, utilization: utilizationBasisPoints(figures.allocated, 1) }
  }
}

function* idsOf(networks: Iterable<Network>): Generator<number, void> {
  for (const { id } of networks) yield id
}

/** Utilization in hundredths of a percent, rounded down as in the state machine. */
function utilizationBasisPoints(allocated: number, regions: number): number {
  return regions === 0
    ? 0
    : Math.floor((FULL_UTILIZATION * allocated) / (HOSTS_PER_REGION * regions))
}

function appliesToKind({ resourceType }: NotificationRule, kind: ResourceType): boolean {
  return resourceType === null || resourceType === kind
}

function crossingOf(
  { id: ruleId }: NotificationRule,
  resourceType: ResourceType,
  resourceId: number,
): Crossing {
  return { ruleId, resourceType, resourceId }
}
