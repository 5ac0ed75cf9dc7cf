// The sentences of an explanation that no claim writes itself.
import type { UnmetAssumptions } from '../../pattern-api/claimLookups.ts'
import type { Pattern, Variant } from '../../pattern-api/definePattern.ts'
import type { Parameter } from '../../pattern-api/parameter.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { actionTitle, createWording } from '../../sim/interventions/wording/wording.ts'
import type { Topology } from '../../sim/model.ts'
import type { ParameterValue } from '../../sim/run.ts'
import type { EventOf } from '../../sim/violation.ts'
import { formatClockSeconds, formatDuration } from '../../text/durations.ts'
import { joinWithAnd, uncapitalize } from '../../text/grammar.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { messageInSentence } from '../../text/messageNames.ts'
import { formatNumber } from '../../text/numbers.ts'
import { NNBSP } from '../../text/punctuation.ts'
import { inBoth } from '../../text/sentences.ts'
import type { Causes, Otherwise } from './neededFaults.ts'

export const quote = ({ en, fr }: LocalizedText): LocalizedText => ({ en: `“${en}”`, fr: `«${NNBSP}${fr}${NNBSP}»` })

const HAS_TWO_PARTS = /,| and | et /
const ALSO = { en: '. Also, ', fr: '. En plus, ' }

/** A second “and” would hide where the first title ends. */
export const joinTitles = (first: LocalizedText, second: LocalizedText) =>
  inBoth((lang) => {
    const titles = [first[lang], uncapitalize(second[lang])]
    return titles.some((title) => HAS_TWO_PARTS.test(title)) ? titles.join(ALSO[lang]) : joinWithAnd(titles, lang)
  })

export function describeSetting(parameter: Parameter, value: ParameterValue): LocalizedText {
  const { en, fr } = quote(parameter.title)
  if (parameter.kind === 'switch')
    return value ? { en: `Turn on ${en}`, fr: `Activer ${fr}` } : { en: `Turn off ${en}`, fr: `Désactiver ${fr}` }
  const choice = parameter.kind === 'choice' && parameter.choices.find((candidate) => candidate.value === value)
  const unit = parameter.kind === 'number' && parameter.unit !== 'nodes' && parameter.unit !== 'calls' && parameter.unit
  const withUnit = (lang: Language) => (unit === '%' && lang === 'en' ? unit : unit ? NNBSP + unit : '')
  const to = choice ? quote(choice.title) : inBoth((lang) => formatNumber(Number(value), lang) + withUnit(lang))
  const meaning = parameter.kind === 'number' && value === 0 && parameter.zeroMeans
  const gloss = inBoth((lang) => (meaning ? ` (${meaning[lang]})` : ''))
  return { en: `Set ${en} to ${to.en}${gloss.en}`, fr: `Régler ${fr} sur ${to.fr}${gloss.fr}` }
}

export function describeVariant({ title }: Variant): LocalizedText {
  const { en, fr } = quote(title)
  return { en: `Use the variant ${en}`, fr: `Utiliser la variante ${fr}` }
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

/** Extends the text that tells a crash or a kill. `at` is in µs. */
export function addRestart({ en, fr }: LocalizedText, kind: 'crash' | 'kill', at: number): LocalizedText {
  const time = formatClockSeconds(at)
  if (kind === 'kill') return { en: `${en} It restarts at ${time.en}.`, fr: `${fr} Il redémarre à ${time.fr}.` }
  return {
    en: `${en.slice(0, -1)}, and restarts at ${time.en}.`,
    fr: `${fr.slice(0, -1)}, puis redémarre à ${time.fr}.`,
  }
}

const OTHERWISE = {
  fault: {
    holds: {
      en: 'Without this fault, the claim is not violated.',
      fr: 'Sans cette panne, la propriété n’est pas violée.',
    },
    same: {
      en: 'Without this fault, the other faults would have had the same effect.',
      fr: 'Sans cette panne, les autres auraient eu le même effet.',
    },
  },
  action: {
    holds: {
      en: 'Without this action, the claim is not violated.',
      fr: 'Sans cette action, la propriété n’est pas violée.',
    },
    same: {
      en: 'Without this action, the run’s faults would have had the same effect.',
      fr: 'Sans cette action, les pannes auraient eu le même effet.',
    },
  },
}

/** Says what the run would be without one fault or action. */
export function describeOtherwise(otherwise: Otherwise, isAction: boolean): LocalizedText {
  if (typeof otherwise === 'string') return OTHERWISE[isAction ? 'action' : 'fault'][otherwise]
  const at = formatClockSeconds(otherwise.at)
  return {
    en: `Without this ${isAction ? 'action' : 'fault'}, the run has a different violation, at ${at.en}.`,
    fr: `Sans cette ${isAction ? 'action' : 'panne'}, une autre violation se produit, à ${at.fr}.`,
  }
}

export const NO_FAULT_NEEDED: LocalizedText = {
  en: 'The claim is violated even without a fault.',
  fr: 'La propriété est violée même sans panne.',
}

/** Quotes the violation that the run has without the faults that only changed its details. */
export function describeAlone({ at, what }: NonNullable<Causes['alone']>, needsFaults: boolean): LocalizedText {
  const [time, { en, fr }] = [formatClockSeconds(at), quote(what)]
  return needsFaults
    ? {
        en: `The other faults only change the details. Without them, the same kind of violation happens at ${time.en}: ${en}`,
        fr: `Les autres pannes ne changent que les détails. Sans elles, une violation du même type se produit à ${time.fr} : ${fr}`,
      }
    : {
        en: `The claim is violated even without a fault, with other details, at ${time.en}: ${en}`,
        fr: `La propriété est violée même sans panne, à quelques détails près, à ${time.fr} : ${fr}`,
      }
}

export const ONLY_TIMING: LocalizedText = {
  en: 'This only shifts the timing: with another seed, the claim is violated in the same way without it.',
  fr: 'Cela ne fait que décaler les événements : avec une autre graine, la même violation se produit sans cette panne.',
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

export const NO_REMEDY: LocalizedText = {
  en: 'We found no setting that reliably prevents it in this run.',
  fr: 'Nous n’avons trouvé aucun réglage qui l’évite de façon fiable dans cette exécution.',
}

/** Follows “not guaranteed”. “In this run” would read backwards, since this is the run that worked. */
export const UNMET_ASSUMPTIONS: Readonly<Record<UnmetAssumptions, LocalizedText>> = {
  settings: { en: 'with these settings', fr: 'avec ces réglages' },
  faults: { en: 'under these faults', fr: 'face à ces pannes' },
}
