// The fate of a dozen calls through a circuit breaker that measures the failure rate over a sliding window.
import type { BreakerTrace } from '../../patterns/circuit-breaker/protocol/trace.ts'
import { pick } from '../../sim/random.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import { withDecimalComma } from '../../text/punctuation.ts'
import type { Kind } from '../kind.ts'
import { positionsOf, range } from '../numbers.ts'

interface Facts {
  readonly windowSize: number
  readonly minimumCalls: number
  /** In percent. */
  readonly threshold: number
  /** It ends half-way between two calls. */
  readonly waitSeconds: number
  readonly probes: number
  /** For each call, true if the service would fail it. Call N is made at N seconds. */
  readonly failures: readonly boolean[]
}

type MistakeId = 'noMinimum' | 'neverSlides' | 'noProbes' | 'keepsWindow' | 'mustExceed'
type State = 'closed' | 'open' | 'halfOpen'

interface Step {
  readonly call: number
  readonly before: State
  readonly after: State
  /** The results on which the breaker decides after this call. */
  readonly counted: readonly boolean[]
}

const CALLS = 12

const countFailures = (results: readonly boolean[]) => results.filter(Boolean).length

function follow(facts: Facts, mistake?: MistakeId): Step[] {
  const { windowSize, minimumCalls, threshold, waitSeconds, probes, failures } = facts
  let state: State = 'closed'
  let openedAt = 0
  let window: boolean[] = []
  let probed: boolean[] = []
  function isTooHigh(results: readonly boolean[]): boolean {
    const excess = 100 * countFailures(results) - threshold * results.length
    return mistake === 'mustExceed' ? excess > 0 : excess >= 0
  }
  function open(call: number): void {
    state = 'open'
    openedAt = call
    probed = []
    if (mistake !== 'keepsWindow') window = []
  }
  return failures.map((fails, index) => {
    const call = index + 1
    if (state === 'open' && call > openedAt + waitSeconds) state = mistake === 'noProbes' ? 'closed' : 'halfOpen'
    const before = state
    if (before === 'closed') window = [...window, fails].slice(mistake === 'neverSlides' ? 0 : -windowSize)
    if (before === 'halfOpen') probed = [...probed, fails]
    const counted = before === 'closed' ? window : probed
    const needed = before === 'halfOpen' ? probes : mistake === 'noMinimum' ? 1 : minimumCalls
    if (before !== 'open' && counted.length >= needed) {
      if (isTooHigh(counted)) open(call)
      else state = 'closed'
    }
    return { call, before, after: state, counted }
  })
}

/** Explains the steps at which the state changes, and the last one. */
function explainStep({ call, before, after, counted }: Step, facts: Facts): LocalizedText[] {
  const { threshold, waitSeconds, minimumCalls } = facts
  const percent = Math.round((100 * countFailures(counted)) / counted.length)
  const share = {
    en: `${countFailures(counted)} out of ${counted.length} (${percent}%)`,
    fr: `${countFailures(counted)} sur ${counted.length} (${percent} %)`,
  }
  const rate =
    before === 'closed'
      ? {
          en: `After call ${call}, the window holds calls ${call - counted.length + 1} to ${call}. Their failure rate is ${share.en}`,
          fr: `Après l’appel ${call}, la fenêtre contient les appels ${call - counted.length + 1} à ${call}. Leur taux d’échec est de ${share.fr}`,
        }
      : {
          en: `The breaker is then half-open. After call ${call}, the failure rate of its probes is ${share.en}`,
          fr: `Le disjoncteur est ensuite semi-ouvert. Après l’appel ${call}, le taux d’échec de ses appels de test est de ${share.fr}`,
        }
  if (before !== 'open' && after === 'open')
    return [
      {
        en: `${rate.en}, which reaches ${threshold}%. The breaker opens, and rejects every call until ${call + waitSeconds} s.`,
        fr: `${rate.fr}, ce qui atteint ${threshold} %. Le disjoncteur s’ouvre, et rejette tous les appels jusqu’à ${withDecimalComma(call + waitSeconds)} s.`,
      },
    ]
  if (before === 'halfOpen' && after === 'closed')
    return [
      {
        en: `${rate.en}, below ${threshold}%. It closes, with an empty window.`,
        fr: `${rate.fr}, sous les ${threshold} %. Il se referme, avec une fenêtre vide.`,
      },
    ]
  if (call < CALLS || after === 'open') return []
  if (after === 'halfOpen')
    return [
      {
        en: `Call ${call} is the first probe. The breaker stays half-open until it has the result of the second.`,
        fr: `L’appel ${call} est le premier appel de test. Le disjoncteur reste semi-ouvert jusqu’au résultat du second.`,
      },
    ]
  if (counted.length >= minimumCalls)
    return [{ en: `${rate.en}, so the breaker stays closed.`, fr: `${rate.fr} : le disjoncteur reste fermé.` }]
  return [
    {
      en: `After call ${call}, the window holds fewer than ${minimumCalls} calls, so the breaker stays closed.`,
      fr: `Après l’appel ${call}, la fenêtre contient moins de ${minimumCalls} appels : le disjoncteur reste fermé.`,
    },
  ]
}

const hasTransition = (from: State, to: State) => (facts: Facts) =>
  follow(facts).some(({ before, after }) => before === from && after === to)

export const calls: Kind<Facts, MistakeId> = {
  cases: {
    minimum: { catches: 'noMinimum', fits: hasTransition('open', 'open') },
    sliding: { catches: 'neverSlides', fits: hasTransition('open', 'open') },
    'failed-probe': { catches: 'noProbes', fits: hasTransition('halfOpen', 'open') },
    recovery: { catches: 'keepsWindow', fits: hasTransition('halfOpen', 'closed') },
  },
  corrections: {
    noMinimum: {
      en: 'The breaker computes no rate until it has the minimum number of calls.',
      fr: 'Le disjoncteur ne calcule aucun taux avant d’avoir le nombre minimal d’appels.',
    },
    neverSlides: {
      en: 'The window slides: once it is full, each call pushes out the oldest.',
      fr: 'La fenêtre glisse : une fois qu’elle est pleine, chaque appel en chasse le plus ancien.',
    },
    noProbes: {
      en: 'After its wait, the breaker is half-open, not closed.',
      fr: 'Après son attente, le disjoncteur est semi-ouvert, et non fermé.',
    },
    keepsWindow: {
      en: 'A breaker that closes again forgets the earlier failures.',
      fr: 'Un disjoncteur qui se referme oublie les échecs antérieurs.',
    },
    mustExceed: {
      en: 'A rate that equals the threshold is enough to open the breaker.',
      fr: 'Un taux égal au seuil suffit à ouvrir le disjoncteur.',
    },
  },
  figure: 'speed=0.8&height=380,380',

  observe(random, simulate, caseId) {
    const windowSize = random.int(4, 5)
    // Successes at the start are what a window that never slides fails to forget.
    const healthyCalls = caseId === 'sliding' ? random.int(3, 4) : 0
    const facts = {
      windowSize,
      minimumCalls: random.int(3, windowSize),
      threshold: pick(random, [50, 60]),
      waitSeconds: pick(random, [1.5, 2.5, 3.5]),
      probes: random.int(1, 2),
      failures: range(1, CALLS).map((call) => random.chance(50) && call > healthyCalls),
    }
    const parameters = {
      slidingWindowSize: windowSize,
      minimumNumberOfCalls: facts.minimumCalls,
      failureRateThreshold: facts.threshold,
      waitDurationInOpenState: 1000 * facts.waitSeconds,
      permittedNumberOfCallsInHalfOpenState: facts.probes,
      serviceTime: 20,
      requestRate: 0,
      jitter: 0,
    }
    const interventions = facts.failures.flatMap((fails, index) => [
      ...(fails ? [`fail 100% at service from ${index + 1}s to ${index + 1.5}s`] : []),
      `ask client request at ${index + 1}s`,
    ])
    const endMs = 1000 * CALLS + 400
    const script = { variant: 'rate', parameters, untilMs: endMs, interventions }
    const trace = simulate<BreakerTrace>(script)
    const callIds = trace.flatMap((event) => (event.type === 'operation.invoked' ? [event.id] : []))
    const sent = trace.flatMap((event) => (event.type === 'message.sent' ? [event.message] : []))
    const callsWith = (type: 'rejected' | 'probe') =>
      positionsOf(callIds, (id) => sent.some((message) => message.type === type && message.call === id))
    const states = trace.flatMap((event) =>
      event.type === 'node.state' && event.node === 'breaker' ? [event.state] : [],
    )
    const key = [callsWith('rejected'), callsWith('probe'), states.at(-1) ?? '']
    return [{ facts, key, script, fromMs: 800, toMs: endMs }]
  },

  ask: ({ windowSize, minimumCalls, threshold, waitSeconds, probes, failures }) => ({
    prompt: { en: 'What happens to each of the twelve calls?', fr: 'Que devient chacun des douze appels ?' },
    setting: {
      en: `The breaker starts closed. Its window holds the last ${windowSize} calls, and it needs at least ${minimumCalls} to compute a failure rate. It opens at ${threshold}% or more, stays open for ${waitSeconds} s, and then allows ${probes} ${pluralize('en', probes, 'probe', 'probes')}.`,
      fr: `Le disjoncteur est fermé au départ. Sa fenêtre contient les ${windowSize} derniers appels, et il lui en faut au moins ${minimumCalls} pour calculer un taux d’échec. Il s’ouvre à partir de ${threshold} %, reste ouvert ${withDecimalComma(waitSeconds)} s, puis autorise ${probes} ${pluralize('fr', probes, 'appel', 'appels')} de test.`,
    },
    given: {
      type: 'table',
      head: [{ en: 'Call', fr: 'Appel' }, ...range(1, CALLS).map(String)],
      rows: [['Service', ...failures.map((fails) => (fails ? '✗' : '✓'))]],
    },
    convention: {
      en: 'Call N is made at N seconds, and ends almost immediately. If it reaches the service, it succeeds (✓) or fails (✗). As in Resilience4j, the probes are judged together against the same threshold, and each state starts with an empty window.',
      fr: 'L’appel N a lieu à N secondes, et se termine presque aussitôt. S’il atteint le service, il réussit (✓) ou échoue (✗). Comme dans Resilience4j, les appels de test sont jugés ensemble, avec le même seuil, et chaque état commence avec une fenêtre vide.',
    },
    fields: [
      { type: 'set', min: 1, max: CALLS, label: { en: 'Rejected calls', fr: 'Appels rejetés' } },
      { type: 'set', min: 1, max: CALLS, label: { en: 'Probes', fr: 'Appels de test' } },
      {
        type: 'choice',
        label: { en: 'State just after the last call', fr: 'État juste après le dernier appel' },
        options: [
          { value: 'closed', label: { en: 'Closed', fr: 'Fermé' } },
          { value: 'open', label: { en: 'Open', fr: 'Ouvert' } },
          { value: 'halfOpen', label: { en: 'Half-open', fr: 'Semi-ouvert' } },
        ],
      },
    ],
  }),

  solve(facts, mistake) {
    const steps = follow(facts, mistake)
    const callsIn = (state: State) => positionsOf(steps, ({ before }) => before === state)
    return [callsIn('open'), callsIn('halfOpen'), (steps.at(-1) as Step).after]
  },

  explain: (facts) => follow(facts).flatMap((step) => explainStep(step, facts)),

  describeReplay: () => ({
    en: 'The client makes its twelve calls through the breaker.',
    fr: 'Le client effectue ses douze appels à travers le disjoncteur.',
  }),
}
