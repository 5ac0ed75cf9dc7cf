// Which compensations an orchestrated saga runs, and in what order (Garcia-Molina and Salem 1987, §4).
import { type LabelledStep, labelStep } from '../../patterns/saga/content/stepTexts.ts'
import { SCRIPTED } from '../../patterns/saga/parameters.ts'
import { EXAMPLES } from '../../patterns/saga/protocol/steps.ts'
import type { SagaTrace } from '../../patterns/saga/protocol/trace.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { capitalize } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { inBoth } from '../../text/sentences.ts'
import type { Kind } from '../kind.ts'
import { range } from '../numbers.ts'

interface Step extends LabelledStep {
  /** Counted from 1. */
  readonly number: number
  readonly isRejected: boolean
  /** The number of attempts whose reply is lost. */
  readonly lostReplies: number
}

interface Facts {
  readonly attempts: number
  readonly steps: readonly Step[]
}

type MistakeId = 'undoesRejected' | 'forwardOrder' | 'skipsSilent' | 'neverRetries'

const RETRY_MS = 300
/** With the default latency and service time. */
const STEP_MS = 102

function toInterventions({ steps }: Facts, example: string): string[] {
  const faults = steps.flatMap(({ id, number, isRejected, lostReplies }) => {
    // The link comes back shortly before the message that follows the last lost reply.
    const repairMs = (number - 1) * STEP_MS + lostReplies * RETRY_MS
    return [
      ...(isRejected ? [`do ${id} refuseNext at 10ms`] : []),
      ...(lostReplies > 0 ? [`cut ${id}->orchestrator from 0s to ${repairMs}ms`] : []),
    ]
  })
  return [...faults, `ask client ${example} at 20ms`]
}

const isSilent = ({ lostReplies }: Step, { attempts }: Facts, mistake?: MistakeId) =>
  lostReplies >= (mistake === 'neverRetries' ? 1 : attempts)

const findFailed = (facts: Facts, mistake?: MistakeId) =>
  facts.steps.find((step) => step.isRejected || isSilent(step, facts, mistake))

function compensationsOf(facts: Facts, mistake?: MistakeId): number[] {
  const failed = findFailed(facts, mistake)
  if (!failed) return []
  const undoesFailed = isSilent(failed, facts, mistake) ? mistake !== 'skipsSilent' : mistake === 'undoesRejected'
  const numbers = range(1, undoesFailed ? failed.number : failed.number - 1)
  return mistake === 'forwardOrder' ? numbers : numbers.reverse()
}

function describeService({ isRejected, lostReplies }: Step): LocalizedText {
  if (isRejected) return { en: 'Rejects the step', fr: 'Refuse l’étape' }
  if (lostReplies === 0) return { en: 'Succeeds', fr: 'Réussit' }
  if (lostReplies === 1) return { en: 'No reply to the first attempt', fr: 'Pas de réponse à la première tentative' }
  return {
    en: `No reply to the first ${lostReplies} attempts`,
    fr: `Pas de réponse aux ${lostReplies} premières tentatives`,
  }
}

function explainStep(step: Step, facts: Facts): LocalizedText {
  const { number, isRejected, lostReplies } = step
  if (isRejected)
    return {
      en: `Step ${number} is rejected, so the saga stops. That step has changed nothing, and needs no compensation.`,
      fr: `L’étape ${number} est refusée, et la saga s’arrête. Cette étape n’a rien modifié : elle n’a pas à être compensée.`,
    }
  if (isSilent(step, facts))
    return {
      en: `Step ${number} gets no reply in ${facts.attempts} attempts, so the saga stops. The step may have committed, and must be compensated too.`,
      fr: `L’étape ${number} reste sans réponse après ${facts.attempts} tentatives, et la saga s’arrête. L’étape a peut-être été validée : il faut la compenser aussi.`,
    }
  if (lostReplies === 0) return { en: `Step ${number} succeeds.`, fr: `L’étape ${number} réussit.` }
  return {
    en: `Step ${number} succeeds at attempt ${lostReplies + 1} of ${facts.attempts}.`,
    fr: `L’étape ${number} réussit à la tentative ${lostReplies + 1} sur ${facts.attempts}.`,
  }
}

export const compensations: Kind<Facts, MistakeId> = {
  cases: {
    rejection: { catches: 'undoesRejected' },
    order: { catches: 'forwardOrder' },
    'no-reply': { catches: 'skipsSilent' },
    'late-reply': { catches: 'neverRetries' },
  },
  corrections: {
    undoesRejected: {
      en: 'A rejected step has nothing to undo.',
      fr: 'Une étape refusée ne laisse rien à annuler.',
    },
    forwardOrder: {
      en: 'Compensations run in reverse order.',
      fr: 'Les compensations s’exécutent dans l’ordre inverse.',
    },
    skipsSilent: {
      en: 'No reply does not mean no effect.',
      fr: 'Une absence de réponse n’est pas une absence d’effet.',
    },
    neverRetries: {
      en: 'The orchestrator only gives up after its last attempt.',
      fr: 'L’orchestrateur n’abandonne qu’après sa dernière tentative.',
    },
  },
  figure: 'height=450,460&hide=reader',

  observe(random, simulate, caseId) {
    const example = random.chance(70) ? 'order' : 'product'
    const count = EXAMPLES[example].length
    const attempts = random.int(2, 4)
    // A number beyond the last step means that no step is affected.
    const [rejected, silent] = [random.int(1, count + 1), random.int(1, count + 1)]
    const silence = caseId === 'no-reply' ? attempts : random.int(1, attempts)
    const steps = EXAMPLES[example].map((step, index) => {
      const number = index + 1
      const lostReplies = number === silent && number !== rejected ? silence : 0
      return { ...labelStep(step), number, isRejected: number === rejected, lostReplies }
    })
    const facts = { attempts, steps }
    const parameters = { ...SCRIPTED, example, attempts, retryDelay: RETRY_MS }
    const script = {
      variant: 'orchestration',
      parameters,
      untilMs: 4000,
      interventions: toInterventions(facts, example),
    }
    const trace = simulate<SagaTrace>(script)
    const compensated = trace.flatMap((event) =>
      event.type === 'message.sent' && event.message.type === 'compensate'
        ? [steps.findIndex(({ id }) => id === event.to) + 1]
        : [],
    )
    const end = trace.find((event) => event.type === 'operation.completed')
    if (!end) return []
    return [{ facts, key: [compensated, String(end.value)], script, fromMs: 19, toMs: end.t / US_PER_MS + 20 }]
  },

  ask: ({ attempts, steps }) => ({
    prompt: {
      en: 'Which steps does the orchestrator compensate, and in what order?',
      fr: 'Quelles étapes l’orchestrateur compense-t-il, et dans quel ordre ?',
    },
    setting: {
      en: `The orchestrator runs these steps in order, and makes up to ${attempts} attempts at each. The table says what happens if a step is started.`,
      fr: `L’orchestrateur exécute ces étapes dans l’ordre, en ${attempts} tentatives au plus pour chacune. Le tableau indique ce qui se passe si une étape est lancée.`,
    },
    given: {
      type: 'table',
      head: [{ en: 'Step', fr: 'Étape' }, 'Action', 'Service'],
      rows: steps.map((step) => [
        String(step.number),
        inBoth((lang) => capitalize(step.action[lang])),
        describeService(step),
      ]),
    },
    convention: {
      en: 'A rejection is final. Any later attempt at a step that did not reply succeeds. Every step has a compensation, which always succeeds.',
      fr: 'Un refus est définitif. Pour une étape restée sans réponse, toute tentative ultérieure réussit. Chaque étape a une compensation, qui réussit toujours.',
    },
    fields: [
      {
        type: 'list',
        min: 1,
        max: steps.length,
        maxLength: steps.length,
        label: { en: 'Compensated steps, in order', fr: 'Étapes compensées, dans l’ordre' },
      },
      {
        type: 'choice',
        label: { en: 'Outcome of the saga', fr: 'Issue de la saga' },
        options: [
          { value: 'completed', label: { en: 'Completed', fr: 'Réussie' } },
          { value: 'compensated', label: { en: 'Aborted', fr: 'Annulée' } },
        ],
      },
    ],
  }),

  solve: (facts, mistake) => [
    compensationsOf(facts, mistake),
    findFailed(facts, mistake) ? 'compensated' : 'completed',
  ],

  explain(facts) {
    const started = facts.steps.slice(0, findFailed(facts)?.number).map((step) => explainStep(step, facts))
    const order = compensationsOf(facts).join(', ')
    if (!order) return [...started, { en: 'There is nothing to compensate.', fr: 'Il n’y a rien à compenser.' }]
    return [
      ...started,
      {
        en: `The orchestrator compensates from the latest step back to the first: ${order}.`,
        fr: `L’orchestrateur compense en remontant jusqu’à la première étape : ${order}.`,
      },
    ]
  },

  describeReplay: () => ({
    en: 'The orchestrator runs this saga to its end.',
    fr: 'L’orchestrateur mène cette saga jusqu’à son terme.',
  }),
}
