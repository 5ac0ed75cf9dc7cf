// Which requests a token bucket rejects. They arrive on a grid of half a token, so that no time has to be rounded.
import { LATENCY_MS } from '../../patterns/rate-limiter/parameters.ts'
import type { RateLimiterTrace } from '../../patterns/rate-limiter/protocol/trace.ts'
import { pick } from '../../sim/random.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { joinWithAnd } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import { withDecimalComma } from '../../text/punctuation.ts'
import type { Kind } from '../kind.ts'
import { positionsOf, range } from '../numbers.ts'

interface Facts {
  readonly capacity: number
  /** Tokens per second. */
  readonly rate: number
  readonly arrivalsMs: readonly number[]
}

type MistakeId = 'startsEmpty' | 'noCapacity' | 'dropsFractions' | 'chargesRejected'

interface Decision {
  readonly request: number
  readonly atMs: number
  /** The tokens that the previous request left, and the time since then. */
  readonly left: number
  readonly elapsedMs: number
  /** The tokens that the request finds. */
  readonly tokens: number
  readonly isCapped: boolean
  readonly isRejected: boolean
}

const REQUESTS = 10
/** The time between two requests, in half tokens. */
const GAPS = [0, 0, 0, 0, 0, 1, 1, 1, 2, 3, 9]

function decide({ capacity, rate, arrivalsMs }: Facts, mistake?: MistakeId): Decision[] {
  let left = mistake === 'startsEmpty' ? 0 : capacity
  return arrivalsMs.map((atMs, index) => {
    const elapsedMs = atMs - (arrivalsMs[index - 1] ?? atMs)
    const earned = (rate * elapsedMs) / 1000
    const uncapped = left + (mistake === 'dropsFractions' ? Math.floor(earned) : earned)
    const tokens = mistake === 'noCapacity' ? uncapped : Math.min(capacity, uncapped)
    const isRejected = tokens < 1
    const decision = { request: index + 1, atMs, left, elapsedMs, tokens, isCapped: uncapped > tokens, isRejected }
    left = isRejected && mistake !== 'chargesRejected' ? tokens : tokens - 1
    return decision
  })
}

function explainRefill({ left, elapsedMs, isCapped }: Decision, rate: number): LocalizedText {
  if (elapsedMs === 0) return { en: '', fr: '' }
  return {
    en: ` (${left} left + ${elapsedMs} ms × ${rate} per second${isCapped ? ' would be more' : ''})`,
    fr: ` (un reste de ${withDecimalComma(left)} + ${elapsedMs} ms × ${rate} par seconde${isCapped ? ' ferait plus' : ''})`,
  }
}

/** Explains the decisions that are taken at one instant. */
function explainInstant(decisions: readonly Decision[], rate: number): LocalizedText {
  const first = decisions[0] as Decision
  const { atMs, tokens, isCapped } = first
  const refill = explainRefill(first, rate)
  const numbersOf = (isRejected: boolean) =>
    decisions.filter((decision) => decision.isRejected === isRejected).map(({ request }) => String(request))
  const [admitted, rejected] = [numbersOf(false), numbersOf(true)]
  const list = (numbers: string[], lang: 'en' | 'fr', verb: string) =>
    numbers.length > 0 ? [`${verb} ${joinWithAnd(numbers, lang)}`] : []
  const en = [...list(admitted, 'en', 'admits'), ...list(rejected, 'en', 'rejects')].join(', then ')
  const fr = [...list(admitted, 'fr', 'admet'), ...list(rejected, 'fr', 'rejette')].join(', puis ')
  return {
    en: `At ${atMs} ms, the bucket holds ${isCapped ? 'its maximum of ' : ''}${tokens} ${pluralize('en', tokens, 'token', 'tokens')}${refill.en}. It ${en}.`,
    fr: `À ${atMs} ms, le seau contient ${isCapped ? 'son maximum de ' : ''}${withDecimalComma(tokens)} ${pluralize('fr', tokens, 'jeton', 'jetons')}${refill.fr}. Il ${fr}.`,
  }
}

const rejectsSome = (facts: Facts) => decide(facts).some(({ isRejected }) => isRejected)

export const bucket: Kind<Facts, MistakeId> = {
  cases: {
    burst: {
      catches: 'startsEmpty',
      fits: (facts) => rejectsSome(facts) && facts.arrivalsMs[0] === facts.arrivalsMs[2],
    },
    pause: { catches: 'noCapacity' },
    fractions: { catches: 'dropsFractions', fits: rejectsSome },
    'after-rejection': { catches: 'chargesRejected' },
  },
  corrections: {
    startsEmpty: {
      en: 'A full bucket admits a whole burst at once.',
      fr: 'Un seau plein admet toute une rafale d’un coup.',
    },
    noCapacity: {
      en: 'A bucket never holds more than its capacity, however long the pause.',
      fr: 'Un seau ne dépasse jamais sa capacité, quelle que soit la durée de la pause.',
    },
    dropsFractions: { en: 'Fractions of a token add up.', fr: 'Les fractions de jeton s’additionnent.' },
    chargesRejected: {
      en: 'A rejected request takes no token.',
      fr: 'Une requête rejetée ne consomme aucun jeton.',
    },
  },
  figure: 'height=380,380',

  observe(random, simulate) {
    const capacity = random.int(2, 4)
    const rate = pick(random, [1, 2, 5])
    const firstMs = 500
    let lastMs = firstMs
    const interventions = range(1, REQUESTS).map((request) => {
      if (request > 1) lastMs += (pick(random, GAPS) * 500) / rate
      return `ask client request at ${lastMs - LATENCY_MS}ms`
    })
    const parameters = { rate, burst: capacity, requestRate: 0, jitter: 0 }
    const script = { variant: 'tokenBucket', parameters, untilMs: lastMs + 3000, interventions }
    const trace = simulate<RateLimiterTrace>(script)
    const arrivals = trace.flatMap((event) =>
      event.type === 'message.delivered' && event.to === 'limiter' && event.message.type === 'request' ? [event] : [],
    )
    const rejected = trace.flatMap((event) =>
      event.type === 'message.sent' && event.message.type === 'rejected' ? [event.message.call] : [],
    )
    const facts = { capacity, rate, arrivalsMs: arrivals.map(({ t }) => t / US_PER_MS) }
    const key = [positionsOf(arrivals, ({ message }) => rejected.includes(message.call))]
    return [{ facts, key, script, fromMs: firstMs - 100, toMs: lastMs + 200 }]
  },

  ask: ({ capacity, rate, arrivalsMs }) => ({
    prompt: {
      en: 'Which requests does the token bucket reject?',
      fr: 'Quelles requêtes le seau à jetons rejette-t-il ?',
    },
    setting: {
      en: `The bucket has a capacity of ${capacity} tokens, and starts full. It gains ${rate} ${pluralize('en', rate, 'token', 'tokens')} per second.`,
      fr: `Le seau a une capacité de ${capacity} jetons, et il est plein au départ. Il gagne ${rate} ${pluralize('fr', rate, 'jeton', 'jetons')} par seconde.`,
    },
    given: {
      type: 'table',
      head: [
        { en: 'Arrival time', fr: 'Instant d’arrivée' },
        { en: 'Requests', fr: 'Requêtes' },
      ],
      rows: [...new Set(arrivalsMs)].map((atMs) => [
        `${atMs} ms`,
        positionsOf(arrivalsMs, (other) => other === atMs).join(', '),
      ]),
    },
    convention: {
      en: 'The bucket refills continuously. A request needs one whole token, and does not wait for it. Requests that arrive together are handled in order.',
      fr: 'Le seau se remplit en continu. Une requête a besoin d’un jeton entier, et ne l’attend pas. Les requêtes simultanées sont traitées dans l’ordre.',
    },
    fields: [{ type: 'set', min: 1, max: REQUESTS, label: { en: 'Rejected requests', fr: 'Requêtes rejetées' } }],
  }),

  solve: (facts, mistake) => [positionsOf(decide(facts, mistake), ({ isRejected }) => isRejected)],

  explain(facts) {
    const decisions = decide(facts)
    return [...new Set(facts.arrivalsMs)].map((ms) =>
      explainInstant(
        decisions.filter(({ atMs }) => atMs === ms),
        facts.rate,
      ),
    )
  },

  describeReplay: () => ({
    en: 'The requests reach the bucket, which admits or rejects each one.',
    fr: 'Les requêtes arrivent au seau, qui admet ou rejette chacune d’elles.',
  }),
}
