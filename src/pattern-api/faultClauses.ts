// Says that a fault is in force, as a clause that mentions its node, or its link and the direction.

import type { Intervention, LinkSelector } from '../sim/intervention.ts'
import { senderOfLinks } from '../sim/interventions/nodeLinks.ts'
import { frenchPercent, roundFactor, smallestSide } from '../sim/interventions/wording/kindPhrases.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { mentionAll } from '../text/mentions.ts'
import { withDecimalComma } from '../text/punctuation.ts'
import { counted } from '../text/sentences.ts'

type Forms = readonly [singular: string, plural: string]

/** Puts the selected links before the form of a predicate that agrees with them. */
export function aboutLinks(link: LinkSelector, en: Forms, fr: Forms): LocalizedText {
  const [subject, predicate] = [linksOf(link), counted(link.a === '*' || link.b === '*' ? 2 : 1, en, fr)]
  return { en: `${subject.en} ${predicate.en}`, fr: `${subject.fr} ${predicate.fr}` }
}

function linksOf({ a, b, way }: LinkSelector): LocalizedText {
  if (a === '*' && b === '*') return { en: 'all links', fr: 'tous les liens' }
  if (a !== '*' && b !== '*')
    return way === 'one'
      ? { en: `the link from @${a} to @${b}`, fr: `le lien de @${a} vers @${b}` }
      : { en: `the link between @${a} and @${b}`, fr: `le lien entre @${a} et @${b}` }
  const node = a === '*' ? b : a
  if (way === 'both') return { en: `the links of @${node}`, fr: `les liens de @${node}` }
  return a === '*'
    ? { en: `the links to @${node}`, fr: `les liens vers @${node}` }
    : { en: `the links from @${node}`, fr: `les liens partant de @${node}` }
}

export function describeLoss({ link, percent }: { link: LinkSelector; percent: number }): LocalizedText {
  const [en, fr] = [`${percent}% of messages`, `${frenchPercent(percent)} des messages`]
  if (link.a === '*' && link.b === '*') return { en: `${en} are lost`, fr: `${fr} se perdent` }
  return aboutLinks(link, [`loses ${en}`, `lose ${en}`], [`perd ${fr}`, `perdent ${fr}`])
}

export function describeDelay({ link, byUs }: { link: LinkSelector; byUs: number }): LocalizedText {
  const [{ en, fr }, sender] = [formatDuration(byUs), senderOfLinks(link)]
  if (sender) return { en: `@${sender} sends everything ${en} late`, fr: `@${sender} envoie tout avec ${fr} de retard` }
  return aboutLinks(link, [`adds ${en}`, `add ${en}`], [`ajoute ${fr} de latence`, `ajoutent ${fr} de latence`])
}

export function describeDuplicates({ link }: { link: LinkSelector }): LocalizedText {
  return aboutLinks(
    link,
    ['duplicates messages', 'duplicate messages'],
    ['duplique des messages', 'dupliquent des messages'],
  )
}

export function describeSlowness(node: string, factor: number): LocalizedText {
  return factor === 2
    ? { en: `@${node} runs at half speed`, fr: `@${node} tourne deux fois moins vite` }
    : { en: `@${node} is ${factor} times slower`, fr: `@${node} tourne ${withDecimalComma(factor)} fois moins vite` }
}

export function describeErrors(node: string, percent: number): LocalizedText {
  return percent === 100
    ? { en: `@${node} returns only errors`, fr: `@${node} ne renvoie que des erreurs` }
    : { en: `@${node} fails ${percent}% of calls`, fr: `@${node} échoue sur ${frenchPercent(percent)} des appels` }
}

const aboutDisk = (node: string, en: string, fr: string): LocalizedText => ({
  en: `the disk on @${node} ${en}`,
  fr: `le disque de @${node} ${fr}`,
})

const aboutClock = (node: string, en: string, fr: string): LocalizedText => ({
  en: `the clock of @${node} ${en}`,
  fr: `l’horloge de @${node} ${fr}`,
})

export function describeFault(fault: Intervention): LocalizedText {
  switch (fault.kind) {
    case 'crash':
    case 'kill':
      return { en: `@${fault.node} is down`, fr: `@${fault.node} est en panne` }
    case 'pause':
      return { en: `@${fault.node} is paused`, fr: `@${fault.node} est en pause` }
    case 'slow':
      return describeSlowness(fault.node, fault.factor)
    case 'slowCall': {
      const { en, fr } = formatDuration(fault.byUs)
      return { en: `a call to @${fault.node} takes ${en} longer`, fr: `un appel à @${fault.node} prend ${fr} de plus` }
    }
    case 'fail':
      return describeErrors(fault.node, fault.percent)
    case 'partition':
      return describePartition(fault.groups)
    case 'cut':
      return aboutLinks(fault.link, ['is cut', 'are cut'], ['est coupé', 'sont coupés'])
    case 'drop':
      return describeLoss(fault)
    case 'delay':
      return describeDelay(fault)
    case 'duplicate':
      return describeDuplicates(fault)
    case 'reorder':
      return aboutLinks(
        fault.link,
        ['reorders messages', 'reorder messages'],
        ['change l’ordre des messages', 'changent l’ordre des messages'],
      )
    case 'skew': {
      const { en, fr } = formatDuration(Math.abs(fault.byUs))
      return fault.byUs > 0
        ? aboutClock(fault.node, `is ${en} ahead`, `avance de ${fr}`)
        : aboutClock(fault.node, `is ${en} behind`, `retarde de ${fr}`)
    }
    case 'drift': {
      const percent = Number((100 * Math.abs(fault.rate - 1)).toPrecision(3))
      const [en, fr] = fault.rate > 1 ? ['fast', 'vite'] : ['slow', 'lentement']
      return aboutClock(fault.node, `runs ${percent}% ${en}`, `tourne ${frenchPercent(percent)} trop ${fr}`)
    }
    case 'diskLose':
      return aboutDisk(fault.node, 'was wiped', 'a été effacé')
    case 'diskCorrupt':
      return aboutDisk(fault.node, 'was corrupted', 'a été corrompu')
    case 'diskFull':
      return aboutDisk(fault.node, 'is full', 'est plein')
    case 'diskSlow':
      return aboutDisk(
        fault.node,
        `is ${fault.factor} times slower`,
        `est ${withDecimalComma(fault.factor)} fois plus lent`,
      )
    case 'traffic':
      return describeTraffic(roundFactor(Math.max(fault.factor, fault.first ?? 0)), fault.first !== undefined)
    // The others end as they begin.
    default:
      return { en: 'a fault has occurred', fr: 'une panne est survenue' }
  }
}

function describePartition(groups: readonly (readonly string[])[]): LocalizedText {
  const side = smallestSide(groups)
  const { en, fr } = side.length > 2 ? { en: `${side.length} nodes`, fr: `${side.length} nœuds` } : mentionAll(side)
  return { en: `a partition isolates ${en}`, fr: `une partition isole ${fr}` }
}

function describeTraffic(peak: number, isRamp: boolean): LocalizedText {
  return {
    en: `traffic is ${isRamp ? 'up to ' : ''}${peak === 2 ? 'twice' : `${peak} times`} its normal rate`,
    fr: `le trafic est multiplié par ${withDecimalComma(peak)}${isRamp ? ' au plus' : ''}`,
  }
}
