// The status: why the client retries, and whether a retry can make a deposit twice.

import { describeDuplicates } from '../../../pattern-api/faultClauses.ts'
import { counting, explain, explainWith } from '../../../pattern-api/say.ts'
import type { Present, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { diagnoseRoute, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { IdempotenceSettings } from '../parameters.ts'
import { type Attempts, attemptsFold } from '../picture/attempts.ts'
import type { IdempotenceTrace } from '../protocol/trace.ts'

type Now = Present<Attempts, IdempotenceTrace>

export function statusRules(settings: IdempotenceSettings, variant: string): StatusRules<Attempts, IdempotenceTrace> {
  // The service's role adds these settings.
  const service = serverStop('service', settings as IdempotenceSettings & Parameters<typeof serverStop>[1])
  const rule = describeRetries(settings, variant)
  const routeOf = (present: Now): Route => {
    const perSecond = settings.requestRate * trafficOf(present)
    return { from: 'client', stops: [service], perSecond, timeoutMs: settings.callTimeout, settings }
  }
  return {
    fold: attemptsFold,
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(['client'], ['service']),
    findLoss: (present) => findDamage(present, variant),
    status(present) {
      const trouble = diagnoseRoute(present, routeOf(present))
      if (trouble?.symptom === 'broken')
        return explain({ ...trouble, effect: describeGivingUp(settings) }, describeDoubt(present))
      if (trouble?.symptom === 'failing') return explain(trouble)
      // However slow the service is, a retry can get the stored response of an attempt that timed out.
      if (trouble) return counting(trouble.cause, rule)
      const [duplicates] = present.faults.duplicates
      if (duplicates) return counting(describeDuplicates(duplicates), describeCopies(settings, variant))
      const retrying = findRetries(present, settings)
      return retrying ? counting(retrying, rule) : explainWith({ level: 'working', cause: REACHABLE }, rule)
    },
  }
}

const describeGivingUp = ({ maxAttempts }: IdempotenceSettings) =>
  counted(
    maxAttempts,
    ['each request is abandoned after # attempt', 'each request is abandoned after # attempts'],
    ['chaque requête est abandonnée après # tentative', 'chaque requête est abandonnée après # tentatives'],
  )

const describeDoubt = ({ canSend }: Now): LocalizedText =>
  canSend('client', 'service')
    ? { en: 'It can still take effect.', fr: 'Elle peut pourtant prendre effet.' }
    : { en: 'Its outcome stays unknown.', fr: 'Son résultat reste inconnu.' }

const REACHABLE = { en: '@service is reachable', fr: '@service est joignable' }

function findRetries(present: Now, { callTimeout }: IdempotenceSettings): LocalizedText | undefined {
  const late = present.openRequests().filter(({ invoked }) => present.t - invoked > callTimeout * US_PER_MS).length
  if (late === 0) return undefined
  return counted(
    late,
    ['@client is retrying # request', '@client is retrying # requests'],
    ['@client réessaie # requête', '@client réessaie # requêtes'],
  )
}

function findDamage({ folded: { ledger, attempts } }: Now, variant: string): LocalizedText | undefined {
  if (ledger.addedAgain > 0)
    return counted(
      ledger.addedAgain,
      ['the balance includes # duplicate deposit', 'the balance includes # duplicate deposits'],
      ['le solde compte # dépôt en trop', 'le solde compte # dépôts en trop'],
    )
  const isKeyStuck =
    variant === 'keyFirst' && attempts.some(({ key, isInterrupted }) => key === 'reserved' && isInterrupted)
  if (!isKeyStuck) return undefined
  return {
    en: 'a key stuck “in progress” blocks its deposit',
    fr: 'une clé restée «\u00a0en cours\u00a0» bloque son dépôt',
  }
}

const describeCopies = ({ key }: IdempotenceSettings, variant: string): LocalizedText =>
  key && variant !== 'keyLast'
    ? { en: 'A duplicated deposit is recognized by its key.', fr: 'Un dépôt dupliqué est reconnu à sa clé.' }
    : { en: 'A duplicated deposit can count twice.', fr: 'Un dépôt dupliqué peut compter deux fois.' }

function describeRetries({ key, oneKey, maxAttempts }: IdempotenceSettings, variant: string): LocalizedText {
  if (maxAttempts === 1)
    return {
      en: 'Without retries, a timeout leaves the outcome unknown.',
      fr: 'Sans nouvelle tentative, un timeout laisse le résultat inconnu.',
    }
  if (!key)
    return {
      en: 'Without a key, a retry can repeat a deposit.',
      fr: 'Sans clé, une nouvelle tentative peut répéter un dépôt.',
    }
  if (!oneKey)
    return {
      en: 'With a new key, a retry can repeat a deposit.',
      fr: 'Avec une autre clé, une nouvelle tentative peut répéter un dépôt.',
    }
  if (variant === 'keyLast')
    return {
      en: 'Until its key is stored, a deposit can be repeated.',
      fr: 'Tant que sa clé n’est pas enregistrée, un dépôt peut être répété.',
    }
  return {
    en: 'A retried deposit keeps its key, and counts only once.',
    fr: 'Un dépôt renvoyé garde sa clé et ne compte qu’une fois.',
  }
}
