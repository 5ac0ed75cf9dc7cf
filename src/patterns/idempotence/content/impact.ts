// What the client's retries did after a fault: whether the service recognized them, or applied a deposit again.
import { type Effect, type ImpactRules, isWorse } from '../../../pattern-api/impact.ts'
import { causeSo } from '../../../pattern-parts/impact/reasons.ts'
import { combineFolds, countDueToFaults, type Tally, tallyFold } from '../../../pattern-parts/impact/tally.ts'
import { hasCause, isBlocked, isStopped, tenseOf } from '../../../pattern-parts/impact/trouble.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { type Ledger, ledgerFold } from '../claims/ledger.ts'
import type { IdempotenceSettings } from '../parameters.ts'
import type { IdempotenceTrace } from '../protocol/trace.ts'

interface State {
  readonly ledger: Ledger
  readonly tally: Tally<'retried' | 'replayed' | 'conflicts'>
}

const fold = combineFolds<State, IdempotenceTrace>({
  ledger: ledgerFold,
  tally: tallyFold({
    retried: (event) => event.type === 'message.sent' && (event.message.attempt ?? 1) > 1 && event.message.call,
    replayed: (event) =>
      event.type === 'message.sent' &&
      event.message.type === 'response' &&
      event.message.replayed &&
      event.message.call,
    conflicts: (event) => event.type === 'message.sent' && event.message.type === 'conflict' && event.message.call,
  }),
})

export function impact(settings: IdempotenceSettings, variant: string): ImpactRules<State, IdempotenceTrace> {
  return {
    fold,
    why(effect) {
      const reason =
        explainDuplicates(effect, settings, variant) ??
        explainStuckKey(effect, variant) ??
        explainOutage(effect, settings) ??
        explainRetries(effect)
      return reason && causeSo(effect, reason)
    },
  }
}

const deposits = (count: number) => counted(count, ['# deposit', '# deposits'], ['# dépôt', '# dépôts'])

function explainDuplicates(
  effect: Effect<State>,
  { key, oneKey }: IdempotenceSettings,
  variant: string,
): LocalizedText | undefined {
  const { run, control } = effect
  const { addedAgain } = run.state.ledger
  if (addedAgain <= control.state.ledger.addedAgain || countDueToFaults(effect, 'retried') === 0) return undefined
  const flaw = [
    !key && { en: 'without a key', fr: 'sans clé' },
    !oneKey && { en: 'with a new key', fr: 'avec une nouvelle clé' },
    variant === 'keyLast' && { en: 'before the key was stored', fr: 'avant l’enregistrement de la clé' },
  ].find(Boolean)
  if (!flaw) return undefined
  return {
    en: `@client retried ${flaw.en}, and @service made ${deposits(addedAgain).en} too many`,
    fr: `@client a réessayé ${flaw.fr}, et @service a effectué ${deposits(addedAgain).fr} de trop`,
  }
}

function explainStuckKey(effect: Effect<State>, variant: string): LocalizedText | undefined {
  const { tally } = effect.run.state
  const isRefused = effect.badRequests.some(({ id }) => lookUp(tally.conflicts, String(id)) !== undefined)
  const isOneCrash = effect.causes.length === 1 && hasCause(effect, 'crash', 'service')
  if (variant !== 'keyFirst' || !isRefused || !isOneCrash) return undefined
  return {
    en: 'a key stayed “in progress” on disk, and @service refused the retries of that deposit',
    fr: 'une clé est restée à l’état « en cours » sur le disque, et @service a refusé les retries de ce dépôt',
  }
}

function explainOutage(effect: Effect, { maxAttempts }: IdempotenceSettings): LocalizedText | undefined {
  const hasGivenUp = effect.badRequests.some(({ completed }) => completed)
  const isClientStopped = isStopped(effect, 'client')
  if (!hasGivenUp || isClientStopped || maxAttempts === 1 || !isBlocked(effect, 'client', 'service')) return undefined
  const tense = tenseOf(effect)
  return {
    en: `@client ${tense('gives', 'gave')} up after ${maxAttempts} attempts, without knowing whether one took effect`,
    fr: `@client ${tense('abandonne', 'a abandonné')} après ${maxAttempts} tentatives, sans savoir si l’une a pris effet`,
  }
}

function explainRetries(effect: Effect<State>): LocalizedText | undefined {
  const isOverloaded = hasCause(effect, 'slow', 'service') || hasCause(effect, 'traffic')
  const conflicts = countDueToFaults(effect, 'conflicts')
  if (conflicts > 0 && isOverloaded && isWorse(effect.kind, 'slower'))
    return {
      en: `requests timed out, and @service refused the retries of ${deposits(conflicts).en} still in progress`,
      fr: `des requêtes ont expiré, et @service a refusé les retries de ${deposits(conflicts).fr} encore en cours`,
    }
  const replayed = countDueToFaults(effect, 'replayed')
  if (replayed > 0)
    return {
      en: `@client retried, and @service recognized the key of ${deposits(replayed).en} that it had already made`,
      fr: `@client a réessayé, et @service a reconnu la clé de ${deposits(replayed).fr} qu’il avait déjà ${replayed > 1 ? 'effectués' : 'effectué'}`,
    }
  const retried = countDueToFaults(effect, 'retried')
  if (retried === 0 || effect.run.state.ledger.addedAgain > 0) return undefined
  const { en, fr } = counted(retried, ['# request', '# requests'], ['# requête', '# requêtes'])
  return {
    en: `@client retried ${en}, and no deposit was made twice`,
    fr: `@client a renvoyé ${fr}, et aucun dépôt n’a été effectué deux fois`,
  }
}
