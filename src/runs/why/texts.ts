// The sentences of an explanation that no claim writes itself.
import type { Pattern, Variant } from '../../pattern-api/definePattern.ts'
import type { Parameter } from '../../pattern-api/parameter.ts'
import type { Claim } from '../../sim/claim.ts'
import type { Intervention, InterventionKind } from '../../sim/intervention.ts'
import { KIND_WORDING } from '../../sim/interventions/wording/kinds.ts'
import { actionTitle, createWording } from '../../sim/interventions/wording/wording.ts'
import type { Topology } from '../../sim/model.ts'
import type { ParameterValue } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { EventOf } from '../../sim/violation.ts'
import { formatDuration } from '../../text/durations.ts'
import { joinWithAnd, uncapitalize } from '../../text/grammar.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { messageInSentence } from '../../text/messageNames.ts'
import { formatNumber } from '../../text/numbers.ts'
import { NNBSP } from '../../text/punctuation.ts'
import { inBoth, joinSentences } from '../../text/sentences.ts'

export const quote = ({ en, fr }: LocalizedText): LocalizedText => ({ en: `“${en}”`, fr: `«${NNBSP}${fr}${NNBSP}»` })

export const joinTitles = (first: LocalizedText, second: LocalizedText) =>
  inBoth((lang) => joinWithAnd([first[lang], uncapitalize(second[lang])], lang))

export function describeSetting(parameter: Parameter, value: ParameterValue): LocalizedText {
  const { en, fr } = quote(parameter.title)
  if (parameter.kind === 'switch')
    return value ? { en: `Turn on ${en}`, fr: `Activer ${fr}` } : { en: `Turn off ${en}`, fr: `Désactiver ${fr}` }
  const choice = parameter.kind === 'choice' && parameter.choices.find((candidate) => candidate.value === value)
  const unit = parameter.kind === 'number' && parameter.unit !== 'nodes' && parameter.unit !== 'calls' && parameter.unit
  const withUnit = (lang: Language) => (unit === '%' && lang === 'en' ? unit : unit ? NNBSP + unit : '')
  const to = choice ? quote(choice.title) : inBoth((lang) => formatNumber(Number(value), lang) + withUnit(lang))
  return { en: `Set ${en} to ${to.en}`, fr: `Régler ${fr} sur ${to.fr}` }
}

export function describeVariant({ title }: Variant): LocalizedText {
  const { en, fr } = quote(title)
  return { en: `Use the variant ${en}`, fr: `Utiliser la variante ${fr}` }
}

export interface RunCost {
  readonly successes: number
  /** The median over the successful requests. */
  readonly latencyMs: number | null
  readonly messages: number
}

/** A smaller change in latency, traffic or successes is noise, since any change of settings shifts the random delays. */
const NOTICEABLE_RATIO = 1.1
const NOTICEABLE_MS = 2
const NOTICEABLE_SHARE = 0.95

/** Names only what gets worse, and returns null if nothing does. */
export function describeMeasuredCost(before: RunCost, after: RunCost): LocalizedText | null {
  const costs: LocalizedText[] = []
  if (after.successes < before.successes * NOTICEABLE_SHARE)
    costs.push({
      en: `successful requests fall from ${before.successes} to ${after.successes}`,
      fr: `le nombre de requêtes réussies tombe de ${before.successes} à ${after.successes}`,
    })
  if (
    before.latencyMs !== null &&
    after.latencyMs !== null &&
    after.latencyMs > before.latencyMs * NOTICEABLE_RATIO + NOTICEABLE_MS
  ) {
    const [from, to] = [formatDuration(before.latencyMs * US_PER_MS), formatDuration(after.latencyMs * US_PER_MS)]
    costs.push({
      en: `p50 latency rises from ${from.en} to ${to.en}`,
      fr: `la latence p50 monte de ${from.fr} à ${to.fr}`,
    })
  }
  // More messages are no cost if they only serve the requests that now succeed.
  const extraWork = Math.max(1, after.successes / Math.max(1, before.successes))
  if (after.messages > before.messages * extraWork * NOTICEABLE_RATIO)
    costs.push({
      en: `the nodes send ${after.messages} messages instead of ${before.messages}`,
      fr: `les nœuds envoient ${after.messages} messages au lieu de ${before.messages}`,
    })
  if (costs.length === 0) return null
  const list = inBoth((lang) =>
    joinWithAnd(
      costs.map((cost) => cost[lang]),
      lang,
    ),
  )
  return { en: `In this run, ${list.en}.`, fr: `Dans cette exécution, ${list.fr}.` }
}

export const NO_MEASURED_COST: LocalizedText = {
  en: 'We measured no cost in this run.',
  fr: 'Aucun coût n’a été mesuré dans cette exécution.',
}

/** Names the message that a fault loses or delays, and its two ends. */
export function describeMessageFault(
  fault: Intervention,
  { type, from, to, message }: EventOf<'message.sent' | 'message.duplicated'>,
  { messages }: Pattern,
): LocalizedText {
  const { en, fr } = inBoth((lang) => messageInSentence(messages, message.type, lang))
  const delay = fault.kind === 'delayMessage' && formatDuration(fault.byUs)
  if (type === 'message.duplicated')
    return {
      en: `@${from} sends ${en} to @${to}. The network duplicates it, and ${delay ? `delays the copy by ${delay.en}` : 'loses the copy'}.`,
      fr: `@${from} envoie ${fr} à @${to}. Le réseau duplique ce message, et ${delay ? `retarde la copie de ${delay.fr}` : 'perd la copie'}.`,
    }
  return {
    en: `@${from} sends ${en} to @${to}, but the network ${delay ? `delays it by ${delay.en}` : 'loses it'}.`,
    fr: `@${from} envoie ${fr} à @${to}, mais le réseau ${delay ? `retarde ce message de ${delay.fr}` : 'perd ce message'}.`,
  }
}

export const DECISIVE_FAULT: LocalizedText = {
  en: 'Without this fault, the claim is not violated.',
  fr: 'Sans cette panne, la propriété n’est pas violée.',
}

export const NO_FAULT_NEEDED: LocalizedText = {
  en: 'The claim is violated even without a fault.',
  fr: 'La propriété est violée même sans panne.',
}

export const OTHER_FAULTS_TOO: LocalizedText = {
  en: 'The faults named here are enough for a violation, but so is another combination of this run’s faults.',
  fr: 'Les pannes citées ici suffisent à provoquer une violation, mais une autre combinaison des pannes de cette exécution y suffit aussi.',
}

export const DECISIVE_ACTION: LocalizedText = {
  en: 'Without this action, the claim is not violated.',
  fr: 'Sans cette action, la propriété n’est pas violée.',
}

export function describeAction(
  { node, action }: Extract<Intervention, { kind: 'do' }>,
  pattern: Pattern,
  topology: Topology,
): LocalizedText {
  const { en, fr } = quote(inBoth((lang) => actionTitle(node, action, createWording(pattern, topology, lang))))
  return { en: `The operator chooses ${en} on @${node}.`, fr: `L’opérateur choisit ${fr} sur @${node}.` }
}

export const FAULTS_NOT_TESTED: LocalizedText = {
  en: 'This run is too long, or has too many faults, to test which of them were needed.',
  fr: 'Cette exécution est trop longue, ou compte trop de pannes, pour tester lesquelles étaient nécessaires.',
}

export const REMEDIES_NOT_TESTED: LocalizedText = {
  en: 'Some remedies were not tested, because this run is too long.',
  fr: 'Certains remèdes n’ont pas été testés, car cette exécution est trop longue.',
}

/** `untolerated` is the kind of a needed fault that is outside the claim's assumptions, if there is one. */
export function describeNoRemedy(
  { assumes }: Claim,
  limit?: LocalizedText,
  untolerated?: InterventionKind,
): LocalizedText {
  const none = {
    en: 'We found no setting that reliably prevents it in this run.',
    fr: 'Nous n’avons trouvé aucun réglage qui l’évite de façon fiable dans cette exécution.',
  }
  const assumptions = {
    en: `The claim is guaranteed only under these assumptions. ${assumes.en}`,
    fr: `La propriété n’est garantie que sous les hypothèses suivantes. ${assumes.fr}`,
  }
  const kind = untolerated && KIND_WORDING[untolerated].name
  const outside = kind && {
    en: `The claim is not guaranteed under this kind of fault: ${kind.en}.`,
    fr: `La propriété n’est pas garantie avec ce type de panne${NNBSP}: ${kind.fr}.`,
  }
  return joinSentences([none, limit ?? outside ?? assumptions])
}

/** Says that a remedy gives no guarantee, and which claims it violates instead. */
export function describeCaveats(
  { guaranteed, violates }: { readonly guaranteed: boolean; readonly violates: readonly string[] },
  { claims }: Pick<Pattern, 'claims'>,
): LocalizedText[] {
  const titles = claims.filter(({ id }) => violates.includes(id)).map(({ title }) => quote(title))
  const { en, fr } = inBoth((lang) =>
    joinWithAnd(
      titles.map((title) => title[lang]),
      lang,
    ),
  )
  const helps = {
    en: 'It works in this run, but does not guarantee the claim.',
    fr: 'Cela suffit dans cette exécution, sans garantir la propriété.',
  }
  const tradeOff = { en: `The run then violates ${en} instead.`, fr: `L’exécution viole alors ${fr}.` }
  return [...(guaranteed ? [] : [helps]), ...(titles.length > 0 ? [tradeOff] : [])]
}
