// Explains failures that have nothing to do with a pattern's own design: a lost message, or a client that has stopped.
import { type Effect, isWorse } from '../../pattern-api/impact.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { causeAnd, causeBut, isHarmless, isOnly } from './reasons.ts'

/** True if the impact is about requests that failed, rather than slow requests or the work behind them. */
export const isAboutFailures = ({ kind, isAboutWork }: Pick<Effect, 'kind' | 'isAboutWork'>): boolean =>
  !isAboutWork && isWorse(kind, 'behind')

/** For a pattern that sends each message of a request only once. */
export function explainNoRetry(effect: Effect): LocalizedText | undefined {
  if (!isOnly(effect, 'drop', 'dropMessage') || !isAboutFailures(effect)) return undefined
  return causeAnd(effect, {
    en: 'nothing is retried, so one lost message is enough to fail a request',
    fr: 'sans nouvelle tentative, un seul message perdu suffit à faire échouer une requête',
  })
}

/** For a client that has crashed or is paused, while the servers are well. */
export function explainStoppedClient(effect: Effect, clients: readonly string[]): LocalizedText | undefined {
  const isOnClient = effect.causes.every(({ nodes }) => nodes.every((node) => clients.includes(node)))
  if (!isOnClient || !isOnly(effect, 'crash', 'pause') || isHarmless(effect) || effect.isAboutWork) return undefined
  return causeBut(effect, {
    en: 'the servers are not to blame: a stopped client sends no requests and handles no responses',
    fr: 'les serveurs n’y sont pour rien, car un client à l’arrêt n’envoie et ne traite rien',
  })
}
