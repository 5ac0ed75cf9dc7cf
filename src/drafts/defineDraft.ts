// A draft is a pattern with only its roles, its topology, one claim and one situation. It uses a pattern's own types, so
// that its parts can later move into a complete pattern.
import {
  definePattern,
  type Pattern,
  type PatternDefinition,
  type SituationSpec,
} from '../pattern-api/definePattern.ts'
import { situationRun } from '../pattern-api/initialRuns.ts'
import type { Parameter, SettingsOf } from '../pattern-api/parameter.ts'
import type { Role } from '../pattern-api/role.ts'
import { commonParameters, jitter, latency } from '../pattern-parts/parameters.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../sim/claim.ts'
import type { InterventionKind } from '../sim/intervention.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { logError } from './logError.ts'

interface Draft<List extends readonly Parameter[]>
  extends Pick<PatternDefinition<List>, 'parameters' | 'roles' | 'topology' | 'operations' | 'workload'> {
  /** The name of its folder. */
  readonly id: string
  readonly title: LocalizedText
  readonly claim: NoInfer<Omit<Claim<SettingsOf<List>>, 'counterexample'>>
  /** The run on which the draft opens. It must violate the claim, which shows that the monitor works. */
  readonly situation: NoInfer<SituationSpec<SettingsOf<readonly (List[number] | CommonParameter)[]>>>
}

type CommonParameter = ReturnType<typeof commonParameters>[number]

const NETWORK = { latency: 100, jitter: 0 }
const UNTIL_MS_MIN = 10_000
const KINDS: readonly InterventionKind[] = [
  ...ALL_BUT_DISK_LOSS,
  'diskLose',
  'diskCorrupt',
  'kill',
  'slowCall',
  'traffic',
  'ask',
  'do',
]

/** A text that has no translation yet. The French interface shows it in English. */
export function english(text: string): LocalizedText {
  return { en: text, fr: text }
}

/** Adds the parameters of the network and of the requests, unless the draft has its own. */
export function defineDraft<List extends readonly Parameter[]>(draft: Draft<List>): Pattern {
  const { id, title, parameters, roles, claim, situation, ...parts } = draft as unknown as Draft<readonly Parameter[]>
  checkTolerates(claim.tolerates)
  const common = Object.values(roles).some(({ client }) => client)
    ? commonParameters({ requestRate: 1, ...NETWORK })
    : [latency(NETWORK.latency), jitter(NETWORK.jitter)]
  const pattern = definePattern<readonly Parameter[]>({
    ...parts,
    // No catalogue lists a draft, so its family is never shown.
    card: { id, family: 'coordination', title, summary: claim.sentence, synonyms: [], symptoms: [] },
    variants: [{ id: 'draft', title: { en: 'Draft', fr: 'Brouillon' }, summary: claim.sentence }],
    parameters: [...parameters, ...common],
    roles: Object.fromEntries(Object.entries(roles).map(([name, role]) => [name, asDraftRole(role)])),
    claims: [{ ...claim, counterexample: situation.id }],
    situations: [situation],
    untilMs: Math.max(UNTIL_MS_MIN, situation.untilMs),
    speed: 0.5,
  })
  // A mistyped fault throws here, while the draft loads, so the page can show the error.
  for (const opening of pattern.situations) situationRun(pattern, opening)
  return pattern
}

/** The page and the command line do not check types, and the random runs would silently omit a mistyped fault. */
function checkTolerates(tolerates: readonly InterventionKind[]): void {
  const unknown = tolerates.find((kind) => !KINDS.includes(kind))
  if (unknown !== undefined)
    throw new Error(`The claim’s \`tolerates\` has an unknown fault, “${unknown}”. Choose from: ${KINDS.join(', ')}.`)
}

/** As with a learner's program, the tools offer the faults of the disk and of the clock, since any handler may use them. */
function asDraftRole(role: Role): Role {
  return { usesDisk: true, losesDisk: true, clock: 'timeOfDay', onError: logError, ...role }
}
