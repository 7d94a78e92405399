/**
 * The adaptive stage of the search at larger bounds. A lead is a sign of a possible bug: a departure from the proof, a feature that
 * exercises an untested part of a change, or the first difference of a variant that its own bounds don't exercise. The damage
 * usually shows only with a further server and a further failover.
 */
import { boundsToWalk, featuresToAdd, testsMoreThan } from '../../larger-bounds/demanded-bounds.js'
import { guidedSteps, isDifferent, type ModelSearch } from '../../larger-bounds/model-search.js'
import {
  firstStates,
  isBroken,
  maxServers,
  type ProbeResult,
  type Probe,
  serversIn,
  someWalks,
} from '../../larger-bounds/probe.js'
import { type Bounds, countChanges, raiseToDefaults } from '../../larger-bounds/raise-bounds.js'
import { cornersAround, moved } from '../../larger-bounds/search-ranges.js'
import { type ProbePool, probeAll } from './run-probes.js'
import { shrinkDifference } from './smallest-bounds.js'

/** The state limits of a run with a feature that exercises the variant, near a lead, and at the bounds of a known bug. */
const leadStates = { withFeature: 200_000, near: 1_000_000, ofBug: 4_000_000 }

/** Several features often exercise the same transition. */
const maxFeatures = 2

export class Leads {
  /** A variant's own goal has no corners, and gets no other large runs either. */
  private readonly isUnexercised: boolean

  constructor(
    private readonly search: ModelSearch,
    private readonly pool: ProbePool,
  ) {
    const { run, corners, searchRanges, scope } = search
    this.isUnexercised =
      run.result.verdict === 'not exercised' &&
      corners.length > 0 &&
      searchRanges.followsLeads === true &&
      !scope.isBrief
  }

  /** @param departure bounds at which the variant leaves the proof */
  async followDeparture(departure: Bounds | undefined): Promise<void> {
    if (departure) await this.exploreInTurn(this.continueFrom(departure), leadStates.near)
  }

  async followAll(departure: Bounds | undefined): Promise<void> {
    const { search, isUnexercised } = this
    await this.followDeparture(departure)
    if (isUnexercised) await this.follow(this.withEachFeature())
    await this.take(this.aroundFeatures())
    if (isUnexercised) await this.follow(this.featuresInFailover())
    if (isUnexercised && !departure) await this.followDifference()
    if (search.run.model.name !== 'ensemble' || !(departure || isUnexercised)) return
    const lead = departure ?? search.nearest?.bounds ?? search.run.request.bounds
    const ofBugs = await this.pool.on.findBoundsOfRelatedBugs(search.run.result.covered)
    await this.exploreInTurn(
      ofBugs.map((bounds) => moved(lead, bounds, search.run.model)),
      leadStates.ofBug,
    )
  }

  /** Several features may exercise a change, such as partitions and disk errors, while only one of them makes it fail. */
  private withEachFeature(): readonly Probe[] {
    const { search } = this
    return search.features
      .filter((bounds) => search.outcomesAt(bounds).some(isDifferent))
      .map((feature) => this.continueFrom(feature)[0]!)
      .filter((bounds) => serversIn(bounds) < maxServers)
      .map((bounds) => firstStates(bounds, leadStates.withFeature))
  }

  private aroundFeatures(): readonly Probe[] {
    const { search } = this
    const { model, result } = search.run
    const known = [result.covered, ...search.reliedOn]
    const isNeeded = ({ covered }: ProbeResult) =>
      testsMoreThan(covered, known) || (covered.exercised === true && !known.some((each) => each.exercised))
    const needed = search.features.filter((bounds) => search.outcomesAt(bounds).some(isNeeded))
    return needed.slice(0, maxFeatures).flatMap((feature) => {
      const next = boundsToWalk(feature, model, result.covered).filter(
        (each) => countChanges(each, feature) === 1,
      )
      const corners = cornersAround(feature, model).filter(({ bounds }) => serversIn(bounds) < maxServers)
      // Only an exploration checks the goals, and lets either of two equal votes win.
      const usual = raiseToDefaults(feature, model)
      const explored = countChanges(usual, feature) === 0 ? [feature] : [feature, usual]
      return [
        ...search.walks([feature, ...next], someWalks),
        ...explored.flatMap((bounds) => (search.isExplored(bounds) ? [] : [firstStates(bounds)])),
        ...corners.flatMap(({ bounds }) => search.guidedWalk(bounds, guidedSteps.short)),
      ]
    })
  }

  /** Some changes differ from the spec only if a feature and a failover come together. */
  private featuresInFailover(): readonly Probe[] {
    const { search } = this
    const { request, model } = search.run
    const failover = search.searchRanges.failovers?.at(-1)
    if (failover === undefined || search.outcomes.some((each) => each.walks > 0 && isDifferent(each)))
      return []
    const larger = this.continueFrom(moved(request.bounds, failover, model))[0]!
    return search.walks(featuresToAdd(larger, model), someWalks)
  }

  /** Moves the variant to the smallest bounds that exercise it, and continues from there. */
  private async followDifference(): Promise<void> {
    const { search } = this
    const found = search.findDifference()
    if (found === undefined || this.isOver) return
    search.nearest = await shrinkDifference(search.run, found, this.pool)
    if (isBroken(search.nearest)) search.outcomes.push(search.nearest)
    await this.exploreInTurn(this.continueFrom(search.nearest.bounds), leadStates.near)
  }

  /** The lead with three servers, so that a quorum can exclude one, and then with a further crash and election too. */
  private continueFrom(lead: Bounds): readonly Bounds[] {
    const more = (name: string) => Number(lead[name]) + 1
    const servers = Math.max(3, serversIn(lead))
    return [{ servers }, { servers, epochs: more('epochs'), crashes: more('crashes') }].map((bounds) =>
      moved(lead, bounds, this.search.run.model),
    )
  }

  /** Long runs take turns, because two of them might not fit into memory. Together, they get the states of two runs. */
  private async exploreInTurn(all: readonly Bounds[], states: number): Promise<void> {
    const { search } = this
    let left = 2 * states
    for (const bounds of all) {
      const isRepeated = search.outcomesAt(bounds).some((each) => each.states >= Math.min(states, left))
      if (left <= 0 || serversIn(bounds) >= maxServers || isRepeated || search.isExplored(bounds)) continue
      for (const each of await this.follow([firstStates(bounds, Math.min(states, left))])) left -= each.states
    }
  }

  private async follow(probes: readonly Probe[]): Promise<readonly ProbeResult[]> {
    const outcomes = await this.take(probes)
    for (const each of outcomes) this.search.ofLeads.add(each)
    return outcomes
  }

  private async take(probes: readonly Probe[]): Promise<readonly ProbeResult[]> {
    const outcomes = this.isOver ? [] : await probeAll(this.search.run, probes, this.pool)
    this.search.outcomes.push(...outcomes)
    return outcomes
  }

  private get isOver(): boolean {
    return this.search.violation !== undefined || this.pool.signal.aborted
  }
}
