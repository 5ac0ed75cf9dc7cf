// Says how to keep a request from failing halfway through its writes. It changes what a response means, so it is left to the user.
import type { Design, Service, SuccessTarget } from '../../designer/design.ts'
import { arrivalsAwaitedBy } from '../../designer/document/arrivals.ts'
import {
  findComponent,
  flattenSteps,
  kindOf,
  referencesOf,
  sourcesOf,
  targetsOf,
} from '../../designer/document/wiring.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinSentences } from '../../text/sentences.ts'

export const QUEUE_NEEDS: LocalizedText = {
  en: 'Give that queue a backlog objective, and a lease and a number of deliveries that together outlast the fault.',
  fr: 'Donnez à cette file un objectif « Messages traités à temps », ainsi qu’un bail et un nombre de livraisons qui couvrent toute la panne.',
}

/** Without these, a queue only turns failed requests into dead letters. */
export const withQueueNeeds = (advice: LocalizedText): LocalizedText => joinSentences([advice, QUEUE_NEEDS])

/** Every write of a request follows from its first service. Null if it waits for no service. */
export function adviseQueue(design: Design, request: Pick<SuccessTarget, 'client' | 'route'>): LocalizedText | null {
  const first = arrivalsAwaitedBy(design, request).find(({ at }) => kindOf(design, at) === 'service')
  if (!first) return null
  const { at, route } = first
  const queue = ownQueueOf(design, findComponent(design, at) as Service, route)
  const [worker] = queue ? targetsOf(design, queue) : []
  const edit = worker
    ? {
        en: `@${queue}, and move its other steps to @${worker}, ahead of that worker’s own`,
        fr: `@${queue}. Déplacez ses autres étapes dans @${worker}, avant celles de ce worker`,
      }
    : {
        en: 'a new queue, and move its steps to a worker of that queue',
        fr: 'une nouvelle file. Déplacez ses étapes dans un worker de cette file',
      }
  return withQueueNeeds({
    en: `To prevent it, have the “${route}” route of @${at} only publish to ${edit.en}. The worker needs idempotency keys on its calls, and enough capacity. The client then learns the outcome later.`,
    fr: `Pour l’éviter, la route « ${route} » de @${at} doit seulement publier dans ${edit.fr}. Il lui faut des clés d’idempotence sur ses appels, et une capacité suffisante. Le client apprend alors le résultat plus tard.`,
  })
}

/** A queue that gets all of this route's requests and nothing else, and gives them to one worker. */
function ownQueueOf(design: Design, { routes }: Service, route: string): string | undefined {
  const isOwn = (queue: string) =>
    referencesOf(design).filter(({ to }) => to === queue).length === 1 &&
    sourcesOf(design, queue).length === 1 &&
    targetsOf(design, queue).length === 1
  return flattenSteps(routes[route] ?? [])
    .flatMap(({ step, chance }) => ('publish' in step && chance === 1 ? step.publish : []))
    .find(isOwn)
}
