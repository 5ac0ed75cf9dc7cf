// Builders for parameters, and the parameters that many patterns share. Each parameter's id is a literal type, so that
// `SettingsOf` can derive the type of the settings.

import type { ChoiceParameter, NumberParameter, Parameter, SwitchParameter } from '../pattern-api/parameter.ts'
import type { LocalizedText } from '../text/localizedText.ts'

type ParameterInfo = Pick<Parameter, 'title' | 'help' | 'variants' | 'safeguard' | 'isUnsafeWhenOn' | 'extension'>
type Range = readonly [min: number, max: number, step?: number]

/**
 * Builds a numeric parameter. For example, `number('burst', 'calls', [0, 50], 10, …)` ranges from 0 to 50 calls in
 * steps of 1, with a default of 10.
 */
export function number<const Id extends string>(
  id: Id,
  unit: NumberParameter['unit'] | null,
  [min, max, step = 1]: Range,
  defaultValue: number,
  info: ParameterInfo & Pick<NumberParameter, 'onValue' | 'zeroMeans' | 'isNoRemedyFor'>,
): NumberParameter<Id> {
  return { kind: 'number', id, ...(unit && { unit }), min, max, step, default: defaultValue, ...info }
}

/** An on/off switch for a safety mechanism. It is on by default, and a comparison shows what happens without it. */
export function safeguard<const Id extends string>(id: Id, info: ParameterInfo): SwitchParameter<Id> {
  return { kind: 'switch', id, safeguard: true, default: true, ...info }
}

export function toggle<const Id extends string>(
  id: Id,
  defaultValue: boolean,
  info: ParameterInfo,
): SwitchParameter<Id> {
  return { kind: 'switch', id, default: defaultValue, ...info }
}

/**
 * Builds a parameter with a fixed set of values. `titles` gives the title of each value, in the order in which they are
 * offered.
 */
export function choice<const Id extends string, Value extends string>(
  id: Id,
  titles: Readonly<Record<Value, LocalizedText>>,
  defaultValue: NoInfer<Value>,
  info: ParameterInfo,
): ChoiceParameter<Id, Value> {
  const choices = (Object.keys(titles) as Value[]).map((value) => ({ value, title: titles[value] }))
  return { kind: 'choice', id, choices, default: defaultValue, ...info }
}

/** Operations per second of virtual time, over all clients. */
export function requestRate(perSecond: number, max = 200): NumberParameter<'requestRate'> {
  return number('requestRate', '/s', [0, max], perSecond, {
    title: { en: 'Request rate', fr: 'Débit de requêtes' },
    help: {
      en: 'The number of requests that clients send per second. At 0, the only requests are those that you send by hand.',
      fr: 'Nombre de requêtes que les clients envoient par seconde. À 0, il ne reste que celles que vous envoyez vous-même.',
    },
  })
}

/** The arrival process of the workload, which the kernel reads. */
export const arrivals = choice(
  'arrivals',
  {
    spread: { en: 'Uniform', fr: 'Uniforme' },
    regular: { en: 'Constant', fr: 'Constante' },
    poisson: { en: 'Poisson', fr: 'Poisson' },
  },
  'spread',
  {
    title: { en: 'Arrival distribution', fr: 'Loi d’arrivée des requêtes' },
    help: {
      en: 'How requests are spaced in time. Uniform: each gap is between 0.5 and 1.5 times the average gap. Constant: all gaps are equal. Poisson: requests arrive at random, as they do from many independent users.',
      fr: 'Espacement des requêtes dans le temps. Uniforme : chaque écart vaut entre 0,5 et 1,5 fois l’écart moyen. Constante : tous les écarts sont égaux. Poisson : les requêtes arrivent au hasard, comme celles de nombreux utilisateurs indépendants.',
    },
  },
)

/** The median one-way latency. */
export function latency(ms: number): NumberParameter<'latency'> {
  return number('latency', 'ms', [0, 1000], ms, {
    title: { en: 'Network latency', fr: 'Latence du réseau' },
    help: {
      en: 'The median time that a message takes to travel one way.',
      fr: 'Durée médiane du trajet d’un message, dans un sens.',
    },
  })
}

/** The network jitter, which scales the right-skewed variation of message delays around the median latency. */
export function jitter(ms: number): NumberParameter<'jitter'> {
  return number('jitter', 'ms', [0, 500], ms, {
    title: { en: 'Network jitter', fr: 'Gigue du réseau' },
    help: {
      en: 'How much the latency varies from one message to the next. At 0, it is the same for every message.',
      fr: 'Variation de la latence d’un message à l’autre. À 0, tous les messages ont la même latence.',
    },
  })
}

/**
 * Returns the parameters that every pattern has. Set `requestRateMax` if the default maximum of 200 requests per second
 * would be too many to watch.
 */
export function commonParameters(defaults: {
  readonly requestRate: number
  readonly requestRateMax?: number
  readonly latency: number
  readonly jitter: number
}) {
  return [
    requestRate(defaults.requestRate, defaults.requestRateMax),
    arrivals,
    latency(defaults.latency),
    jitter(defaults.jitter),
  ]
}

/** How long a caller waits for a response. `info` replaces the generic texts. */
export function callTimeout(ms: number, info: Partial<ParameterInfo> = {}): NumberParameter<'callTimeout'> {
  return number('callTimeout', 'ms', [10, 10_000, 10], ms, {
    title: { en: 'Call timeout', fr: 'Timeout des appels' },
    help: {
      en: 'How long the caller waits for a response before it abandons the call.',
      fr: 'Durée pendant laquelle l’appelant attend une réponse avant d’abandonner l’appel.',
    },
    ...info,
  })
}

export function maxAttempts(count: number): NumberParameter<'maxAttempts'> {
  return number('maxAttempts', 'calls', [1, 10], count, {
    title: { en: 'Max attempts', fr: 'Nombre maximal de tentatives' },
    help: {
      en: 'How many times a request may be sent, including the first attempt. A value of 1 disables retries.',
      fr: 'Nombre maximal d’envois d’une requête, en comptant le premier. La valeur 1 désactive les retries.',
    },
  })
}

export function serviceTime(ms: number): NumberParameter<'serviceTime'> {
  return number('serviceTime', 'ms', [1, 5000], ms, {
    title: { en: 'Service time', fr: 'Temps de service' },
    help: {
      en: 'The median time that a server takes to process a request. If the network jitter is 0, every request takes exactly this long.',
      fr: 'Durée médiane de traitement d’une requête par un serveur. Si la gigue du réseau est nulle, chaque requête prend exactement ce temps.',
    },
  })
}

/** The number of requests that a server processes concurrently. */
export function workers(count: number, max = 100): NumberParameter<'workers'> {
  return number('workers', 'calls', [1, max], count, {
    title: { en: 'Workers per server', fr: 'Workers par serveur' },
    help: {
      en: 'Each worker processes one request at a time, so this is how many requests a server can process in parallel.',
      fr: 'Chaque worker traite une requête à la fois. Ce réglage fixe donc le nombre de requêtes qu’un serveur traite en parallèle.',
    },
  })
}

/** The capacity of a server's queue. */
export function queue(count: number, max = 1000): NumberParameter<'queue'> {
  return number('queue', 'calls', [0, max], count, {
    title: { en: 'Queue size per server', fr: 'Taille de la file par serveur' },
    help: {
      en: 'The number of requests that can wait for a worker. When the queue is full, the server rejects new requests.',
      fr: 'Nombre de requêtes qui peuvent attendre un worker. Quand la file est pleine, le serveur rejette les nouvelles requêtes.',
    },
  })
}

/** Makes a failing server return its error before doing any work, like one whose database is unreachable. */
export const errorsAtOnce = toggle('errorsAtOnce', false, {
  title: { en: 'Immediate errors', fr: 'Erreurs immédiates' },
  help: {
    en: 'If on, a failing server returns its error immediately. If off, an error takes as long as a normal response.',
    fr: 'Si l’option est activée, un serveur défaillant renvoie son erreur immédiatement. Sinon, une erreur prend autant de temps qu’une réponse normale.',
  },
})

/** Makes a server skip queued requests whose client has already timed out. */
export const dropExpired = toggle('dropExpired', false, {
  title: { en: 'Drop expired requests', fr: 'Écarter les requêtes expirées' },
  help: {
    en: 'The server skips queued requests whose caller has already timed out. Otherwise, an overloaded server spends its time on responses that no caller is waiting for.',
    fr: 'Le serveur écarte de sa file les requêtes dont le timeout a déjà expiré. Sinon, un serveur surchargé passe son temps à préparer des réponses que plus personne n’attend.',
  },
  safeguard: true,
})

/** The parameters that `createServerRole` reads. Omit `serviceTimeMs` for a server that has its own `durationMs`. */
export function serverParameters<const Defaults extends ServerCapacity>(defaults: Defaults) {
  const { serviceTimeMs } = defaults
  const time = (serviceTimeMs === undefined ? [] : [serviceTime(serviceTimeMs)]) as ServiceTimeOf<Defaults>
  return [...time, workers(defaults.workers), queue(defaults.queue), errorsAtOnce] as const
}

export interface ServerCapacity {
  readonly serviceTimeMs?: number
  readonly workers: number
  readonly queue: number
}

type ServiceTimeOf<Defaults> = Defaults extends { serviceTimeMs: number } ? [NumberParameter<'serviceTime'>] : []
