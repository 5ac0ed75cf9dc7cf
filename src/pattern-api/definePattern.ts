// The contract of a pattern: one folder, whose pattern.ts exports the result of `definePattern`. A pattern extends the
// simulation's `Model` with what users see: parameters, variants, situations, charts and metrics.

import type { Claim } from '../sim/claim.ts'
import type { InterventionKind } from '../sim/intervention.ts'
import type { Model, Topology, Workload } from '../sim/model.ts'
import type { ProgramProblem } from '../sim/programError.ts'
import type { DesignDocument, Settings } from '../sim/run.ts'
import type { TraceEvent, TraceTypes } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Captions } from './caption.ts'
import { type Challenge, challengesAndTasks } from './challenge.ts'
import type { Chart } from './chart.ts'
import { withDefaultCaptions } from './defaultCaptions.ts'
import { defaultCharts } from './defaultCharts.ts'
import type { ChangeDescriber, RecordDescriber } from './evidence.ts'
import { type Metrics, withOperationMetrics } from './metrics.ts'
import { withNodeNames } from './nodeMentions.ts'
import type { Overrides, Parameter, SettingsOf, SettingsWarning } from './parameter.ts'
import { predictionsOf } from './prediction.ts'
import type { Remedy } from './remedy.ts'
import type { RequestButton, RequestResult } from './requestButton.ts'
import { DefinitionError, type MessageStyle, type Role } from './role.ts'
import type { EndedRequest, StatusRules } from './status.ts'
import type { Walkthrough } from './walkthrough.ts'

export type Family = 'coordination' | 'resilience' | 'transactions' | 'messaging' | 'data' | 'replication' | 'edge'

/** What the catalogue shows before the pattern is loaded. */
export interface Card {
  readonly id: string
  readonly family: Family
  readonly title: LocalizedText
  readonly summary: LocalizedText
  /**
   * Other names that should lead straight to the pattern, in both languages: products, abbreviations and course headings.
   * A proper name leads here too, but the search warns if no lesson discusses it. The search already covers the
   * pattern's lessons and glossary terms. app/shell/palette/matching/courseTopics.test.ts lists
   * queries and where they must lead.
   */
  readonly synonyms: readonly string[]
  /** Problems that the pattern explains, each with the situation that shows it. The catalogue shows the first. */
  readonly symptoms: readonly Symptom[]
  /**
   * Well-known patterns that this one includes, each with a card of its own. Each also needs a thumbnail, and its id in
   * the `parts` of the registry entry.
   */
  readonly parts?: readonly PatternPart[]
}

export interface Symptom {
  /** The problem as a user would search for it: "Messages arrive twice". */
  readonly says: LocalizedText
  readonly situation: string
}

/**
 * A well-known pattern included in a larger one. Its card opens the larger pattern at `situation`. A link to its
 * lesson leads to the section that first mentions that situation, unless `PART_LESSONS` gives it a lesson of its own.
 */
export interface PatternPart extends Symptom {
  readonly id: string
  readonly title: LocalizedText
  readonly summary: LocalizedText
  readonly synonyms: readonly string[]
}

export interface Variant<S extends Settings = Settings> {
  readonly id: string
  readonly title: LocalizedText
  readonly summary: LocalizedText
  /** This variant's defaults, for the parameters where they differ from the parameter's own default. */
  readonly defaults?: Overrides<S>
  /**
   * Earlier defaults, keyed by the last engine version that had them. Links omit defaults, so a run from that version
   * or an earlier one still gets these values. For a new parameter, give the value that reproduces the old behaviour.
   */
  readonly formerDefaults?: Readonly<Record<number, Overrides<S>>>
}

/**
 * A named, ready-made run that a lesson, a claim or a demo opens. `interventions` are in text form, such as "crash n1
 * at 5s". `atMs` is where the playhead starts (default 0), and `speed` is the suggested playback speed.
 */
export interface Situation {
  readonly id: string
  readonly title: LocalizedText
  readonly summary: LocalizedText
  /** One thing to try next with the lab's tools. If one click does it, it names its node: "Crash s2. Can the cluster still commit?" */
  readonly tryThis?: LocalizedText
  /** Carries out `tryThis`, and answers its question. */
  readonly showMe?: ShowMe
  /** The safeguards whose value does harm in this run. “Show what breaks” opens it for a user who has chosen that value. */
  readonly demonstrates?: readonly string[]
  /** Set if “Show what breaks” must play it to its end, instead of stopping at its last violation. */
  readonly harmOutlastsViolations?: true
  /** Marks the pattern's one healthy situation, in which the user injects the faults. */
  readonly yourTurn?: YourTurn
  readonly variant: string
  readonly parameters: Settings
  readonly seed: number
  readonly untilMs: number
  readonly interventions: readonly string[]
  readonly atMs?: number
  readonly speed?: number
  /** A pattern's first situation needs one, unless it has no captions. It only applies at the automatic speed. */
  readonly point?: SituationPoint
  /** Opens it as a pair: beside the same run in another variant. Both pictures leave out the nodes and parts in `hides`. */
  readonly twin?: { readonly variant: string; readonly hides?: readonly string[] }
}

/**
 * What a situation is about. At the automatic speed, playback reaches the main event within 8 s, and pauses once the
 * point is made. A caption is identified by its time, rounded down to whole milliseconds.
 */
interface SituationPoint {
  /** The caption that describes the main event. */
  readonly mainEventMs: number
  /** Where playback pauses. */
  readonly madeAtMs: number
  /** What happened, in a sentence or two. It is shown during that pause. */
  readonly says: LocalizedText
  /** Captions that would distract from the point. They are left out until the user edits the run. */
  readonly skippedMs?: readonly number[]
}

/** An edit of a situation, made as the user would make it: a fault stops those of the script that have not begun. */
export interface ShowMe {
  readonly variant?: string
  readonly parameters?: Settings
  readonly interventions?: readonly string[]
  /** Set if the suggestion needs none of the script's faults. Any other is withdrawn once a line of the script is gone. */
  readonly standsAlone?: true
  /** Where playback starts. Default: the situation's `atMs`. */
  readonly fromMs?: number
  /** Where playback pauses on the answer. The run is extended if it ends before that. */
  readonly answeredAtMs: number
  /** One sentence, which content/lessonChecks.ts checks against the run. */
  readonly answer: LocalizedText
}

interface YourTurn {
  /** The automatic speed, in virtual seconds per wall-clock second. It is steady, unlike that of a scripted situation. */
  readonly speed: number
  /** Until it is edited, the run is extended as it plays. One whose activity comes to an end starts again instead. */
  readonly repeats?: true
}

/** A situation as an author writes it. `variant` defaults to the first, `parameters` to none and `seed` to 1. */
export interface SituationSpec<S extends Settings = Settings>
  extends Omit<Situation, 'variant' | 'parameters' | 'seed'> {
  readonly variant?: string
  readonly parameters?: Overrides<S>
  readonly seed?: number
}

export interface Pattern extends Model {
  readonly card: Card
  readonly variants: readonly Variant[]
  /** True if the variants are rival algorithms, so that a comparison opens on another one. */
  readonly comparesVariants?: true
  readonly parameters: readonly Parameter[]
  /** Returns a warning for each combination of settings that cannot work. */
  warnings?(settings: Settings, variant: string): readonly SettingsWarning[]
  /** The first situation is opened on a user's first visit. */
  readonly situations: readonly Situation[]
  /** Ordered from easiest to hardest. */
  readonly challenges: readonly Challenge[]
  /** Problems that the learner repairs by changing settings. The course plans use them. */
  readonly tasks?: readonly Challenge[]
  /** The faults that the menu of a node or a link offers first, before its usual ones. `do` stands for operator actions. */
  readonly usualFaults?: readonly InterventionKind[]
  /** Changes what the lab's request button sends. */
  requestButton?(settings: Settings, variant: string): RequestButton
  readonly roles: Readonly<Record<string, Role>>
  /** The display style of every message that the roles send, by message type. */
  readonly messages: Readonly<Record<string, MessageStyle>>
  /** The most informative chart comes first. */
  charts(settings: Settings, variant: string): readonly Chart[]
  captions(settings: Settings, variant: string): Captions
  /** Says what the disk writes mean, in the evidence for a violation and in the last-event line. */
  readonly describeRecord?: RecordDescriber
  /** Says what the changes to a node's fields mean, in the evidence for a violation. */
  readonly describeChange?: ChangeDescriber
  /** Says what the client has learned from a request that has succeeded, or that it has only handed work in. */
  describeResult?(request: EndedRequest, variant: string): RequestResult | undefined
  /** Where a confirmed write can still be lost, true for such a write. It is then "acknowledged", not "succeeded". */
  acknowledgesWrite?(request: EndedRequest): boolean
  /** The rules that give its status, and the marks of its requests. */
  impact?(settings: Settings, variant: string): StatusRules
  /** In a run with a learner's program, makes a problem of the trace more precise by reading that program. */
  explainProblem?(problem: ProgramProblem, source: string): ProgramProblem
  /** The changes that can prevent a violation, with their costs. The best come first. */
  readonly remedies?: readonly Remedy[]
  /** Guided stories, in the order in which a newcomer should take them. */
  readonly walkthroughs?: readonly Walkthrough[]
  /** The stories that lead into its challenges and tasks. `definePattern` builds them from each `prediction`. */
  readonly predictions?: readonly Walkthrough[]
  /** The default length of a run. It is at least 10 s, so that the examples in the list of faults fit. */
  readonly untilMs: number
  /** The playback speed between captions. */
  readonly speed: number
  /**
   * The metrics that `run --json` prints for a trace that ends at `untilUs`. Times are in ms, and null means that
   * nothing was measured. Iterate over the trace only once, because a long one is resimulated for each pass.
   */
  metrics(trace: Iterable<TraceEvent>, untilUs: number, settings: Settings, variant: string): Metrics
  /**
   * Metrics that may be negative, such as an account balance. The random test sweep rejects a negative value in any
   * other metric.
   */
  readonly signedMetrics?: readonly string[]
  /** Percentages that may exceed 100, because they compare two counts and are not a share of a whole. */
  readonly ratioMetrics?: readonly string[]
  /** Only the pattern of a design has this. It compiles another design, without waiting for any code to load. */
  openDesign?(document: unknown): DesignResult
  /** Only the pattern of a design has this: the last engine that changed the traces of designs like it. */
  readonly correctedInEngine?: number
  /** Only a pattern with a learner's program has this. It returns the pattern to display after an edit of the source. */
  forProgram?(source: string): Pattern
}

/** A valid design in its shortest form, with the pattern that simulates it, or else the design's first mistake. */
export type DesignResult =
  | { readonly design: DesignDocument; readonly pattern: Pattern; readonly unfinished?: LocalizedText }
  | { readonly why: LocalizedText }

/** The fields of a pattern that depend on its settings. They mean the same as in `Pattern`. */
interface SettingsDependentParts<S extends Settings> {
  readonly variants: readonly Variant<S>[]
  readonly situations: readonly SituationSpec<S>[]
  readonly claims: readonly Claim<S>[]
  readonly remedies?: readonly Remedy<S>[]
  readonly challenges?: readonly Challenge<S>[]
  readonly tasks?: readonly Challenge<S>[]
  readonly walkthroughs?: readonly Walkthrough<S>[]
  readonly topology: (settings: S, variant: string, seed: number) => Topology
  readonly workload?: (settings: S, variant: string) => Workload
  readonly requestButton?: (settings: S, variant: string) => RequestButton
  readonly warnings?: (settings: S, variant: string) => readonly SettingsWarning<S>[]
  readonly charts?: (settings: S, variant: string) => readonly Chart[]
  readonly captions?: (settings: S, variant: string) => Captions
  readonly impact?: (settings: S, variant: string) => StatusRules
  metrics?(trace: Iterable<TraceEvent<TraceTypes>>, untilUs: number, settings: S, variant: string): Metrics
}

/**
 * A pattern as its author writes it. The remaining fields of `Pattern` are derived from the roles, or have a default.
 */
export type PatternDefinition<List extends readonly Parameter[]> = NoInfer<SettingsDependentParts<SettingsOf<List>>> &
  Pick<
    Pattern,
    'card' | 'roles' | 'untilMs' | 'speed' | 'describeRecord' | 'describeChange' | 'signedMetrics' | 'ratioMetrics'
  > &
  Partial<Pick<Pattern, 'operations' | 'describeResult' | 'acknowledgesWrite' | 'usualFaults' | 'comparesVariants'>> & {
    readonly parameters: List
  }

/** By default, a pattern has only the common charts and metrics. */
const DEFAULTS = {
  challenges: [],
  charts: () => [],
  metrics: () => ({}),
} satisfies Partial<Pattern>

/**
 * Builds a pattern from its definition and fills in the defaults. The definition is type-checked against the settings
 * derived from its `parameters`. The checks in tests/patterns/ verify that the result is complete.
 */
export function definePattern<List extends readonly Parameter[]>(typedDefinition: PatternDefinition<List>): Pattern {
  // The kernel and the page handle every pattern alike. The cast is safe because they pass settings that were
  // resolved from, and validated against, these same parameters.
  const definition = typedDefinition as unknown as PatternDefinition<readonly Parameter[]>
  checkRoles(definition)
  const pattern = { ...DEFAULTS, ...defaultRequests(definition), ...definition }
  const { roles, charts, metrics } = pattern
  const roleList = Object.values(roles)
  const parameters = uniqueById([...definition.parameters, ...roleList.flatMap((role) => role.parameters ?? [])])
  const situationDefaults = { variant: definition.variants[0]?.id ?? '', parameters: {}, seed: 1 }
  return withNodeNames<Pattern>({
    ...pattern,
    parameters,
    topology: (settings, variant, seed) => checkNodes(definition, definition.topology(settings, variant, seed)),
    situations: definition.situations.map((situation) => ({ ...situationDefaults, ...situation })),
    ...(definition.walkthroughs && { walkthroughs: definition.walkthroughs.map(withStepDefaults) }),
    predictions: predictionsOf(challengesAndTasks(pattern)),
    messages: Object.assign({}, ...roleList.map((role) => role.messages)),
    charts: (settings, variant) => {
      const { nodes } = definition.topology(settings, variant, 1)
      const servers = nodes.filter(({ role }) => !roles[role]?.client)
      // Chart the servers. If every node is a client, the nodes also act as servers, so chart all of them.
      const chartedNodes = servers.length > 0 ? servers : nodes
      return uniqueById([...charts(settings, variant), ...defaultCharts(chartedNodes, servers.length < nodes.length)])
    },
    captions: (settings, variant) =>
      withDefaultCaptions(definition.captions?.(settings, variant), {
        claims: definition.claims,
        nodes: definition.topology(settings, variant, 1).nodes,
      }),
    metrics: (trace, untilUs, settings, variant) =>
      withOperationMetrics(trace, (events) => metrics(events, untilUs, settings, variant)),
  })
}

function checkRoles({ card, roles }: Pick<Pattern, 'card' | 'roles'>): void {
  for (const [name, role] of Object.entries(roles)) {
    const mistake = findRoleMistake(role)
    if (mistake) throw new DefinitionError(`The role “${name}” of ${card.id} ${mistake}`)
  }
}

/** Says what a role lacks, if anything. The command line and the development server run code that was not type-checked. */
function findRoleMistake({ machine, title, show, states, client }: Partial<Role> = {}): string | undefined {
  if (!machine?.events)
    return 'has no machine. Set `machine` to the result of `reducerMachine`, or to an XState machine.'
  if (!title?.en || !title.fr) return "has no title. Add `title: { en: '…', fr: '…' }`."
  if (typeof show !== 'function' || !states)
    return 'needs a `show` function and `states`. Add them, or build the role with `defineRole`, which has defaults for both.'
  if (client && !machine.events.some((type) => type === 'invoke' || type === '*'))
    return 'has `client: true`, but ignores requests. Add an `invoke` handler to its machine, or remove `client`.'
  return undefined
}

/** Returns the topology, if every node's role exists. The nodes depend on the settings, so this cannot be checked sooner. */
function checkNodes({ card, roles }: Pick<Pattern, 'card' | 'roles'>, topology: Topology): Topology {
  const node = topology.nodes.find(({ role }) => !Object.hasOwn(roles, role))
  if (!node) return topology
  throw new DefinitionError(
    `The node “${node.id}” of ${card.id} has the unknown role “${node.role}”. Add that role to \`roles\`, or use one of these: ${Object.keys(roles).join(', ')}.`,
  )
}

/**
 * Returns the default workload, in which the first node with a client role sends every request. A pattern without such
 * a role has no requests.
 */
function defaultRequests({
  card,
  roles,
  parameters,
  topology,
}: PatternDefinition<readonly Parameter[]>): Pick<Pattern, 'operations' | 'workload'> {
  const hasClientRole = Object.values(roles).some(({ client }) => client)
  if (!hasClientRole && parameters.some(({ id }) => id === 'requestRate'))
    throw new Error(
      `The pattern ${card.id} has a request rate, but no role accepts requests. Set \`client: true\` in a role, or remove the \`requestRate\` parameter, which \`commonParameters\` includes.`,
    )
  const request = { arguments: 'none', title: { en: 'Send a request', fr: 'Envoyer une requête' } } as const
  return {
    operations: hasClientRole ? { request } : {},
    workload: (settings, variant) => {
      const client = topology(settings, variant, 1).nodes.find(({ role }) => roles[role]?.client)
      return {
        next: () => {
          if (!client)
            throw new Error(`The variant ${variant} of ${card.id} needs a node whose role has \`client: true\`.`)
          return { client: client.id, operation: { type: 'request' } }
        },
      }
    },
  }
}

function withStepDefaults({ shows, ...walkthrough }: Walkthrough): Walkthrough {
  return shows ? { ...walkthrough, steps: walkthrough.steps.map((step) => ({ shows, ...step })) } : walkthrough
}

/** Keeps the first item with each id, so that a pattern can override a default. */
function uniqueById<T extends { readonly id: string }>(list: readonly T[]): readonly T[] {
  return list.filter((item, index) => list.findIndex(({ id }) => id === item.id) === index)
}
