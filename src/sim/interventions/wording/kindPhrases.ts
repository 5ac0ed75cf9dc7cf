// The phrases that several rows of kinds.ts share, and the sentences that are too long for a row.
import { formatExactDuration } from '../../../text/durations.ts'
import { joinWithAnd, uncapitalize, withDe } from '../../../text/grammar.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { NNBSP, withDecimalComma } from '../../../text/punctuation.ts'
import type { Intervention, LinkSelector } from '../../intervention.ts'
import { nodeOfLinks } from '../nodeLinks.ts'

export function formatOffset(us: number, lang: Language): string {
  return `${us < 0 ? '−' : '+'}${formatExactDuration(Math.abs(us))[lang]}`
}

export function frenchPercent(percent: number): string {
  return `${withDecimalComma(percent)}${NNBSP}%`
}

export function isEveryLink({ a, b, way }: LinkSelector): boolean {
  return a === '*' && b === '*' && way === 'both'
}

const ALL_LINKS = { en: 'all links', fr: 'tous les liens' }
const ANY_NODE = { en: 'any node', fr: 'tout nœud' }

export function formatLink(link: LinkSelector, lang: Language): string {
  if (isEveryLink(link)) return ALL_LINKS[lang]
  return [link.a, link.b].map((end) => (end === '*' ? ANY_NODE[lang] : end)).join(link.way === 'one' ? ' → ' : ' – ')
}

/** Like `formatLink`, for a fault that is *on* the links, which may be all those of one node. */
export function formatLinks(link: LinkSelector, lang: Language): string {
  const node = nodeOfLinks(link)
  if (node === undefined) return formatLink(link, lang)
  return lang === 'en' ? `the links of ${node}` : `les liens ${withDe(node)}`
}

export function sentenceAbout(subject: LocalizedText, predicate: LocalizedText): LocalizedText {
  return { en: `${subject.en} ${predicate.en}`, fr: `${subject.fr} ${predicate.fr}` }
}

export function diskSubject(node: string): LocalizedText {
  return { en: `The disk on ${node}`, fr: `Le disque de ${node}` }
}

/** Names the selected links with a singular subject. */
export function linkSubject({ a, b, way }: LinkSelector): LocalizedText {
  if (a === '*' && b === '*') return { en: 'Every link', fr: 'Chaque lien' }
  if (a !== '*' && b !== '*')
    return way === 'one'
      ? { en: `The link from ${a} to ${b}`, fr: `Le lien de ${a} vers ${b}` }
      : { en: `The link between ${a} and ${b}`, fr: `Le lien entre ${a} et ${b}` }
  const node = a === '*' ? b : a
  if (way === 'both') return { en: `Every link to and from ${node}`, fr: `Chaque lien de ${node}` }
  return a === '*'
    ? { en: `Every link to ${node}`, fr: `Chaque lien vers ${node}` }
    : { en: `Every link from ${node}`, fr: `Chaque lien partant de ${node}` }
}

export function nodeRecovers({ node }: { readonly node: string }, duration: LocalizedText): LocalizedText {
  return backToNormal({ en: node, fr: node }, duration)
}

export function diskRecovers({ node }: { readonly node: string }, duration: LocalizedText): LocalizedText {
  return backToNormal(diskSubject(node), duration)
}

export function linkRecovers({ link }: { readonly link: LinkSelector }, duration: LocalizedText): LocalizedText {
  return backToNormal(linkSubject(link), duration)
}

function backToNormal(subject: LocalizedText, duration: LocalizedText): LocalizedText {
  return sentenceAbout(subject, {
    en: `is back to normal after ${duration.en}.`,
    fr: `revient à la normale au bout de ${duration.fr}.`,
  })
}

export function partitionSentence({ groups }: Extract<Intervention, { kind: 'partition' }>): LocalizedText {
  const sides = groups.filter((group) => group.length > 0)
  const en = sides.map((side) => joinWithAnd(side, 'en'))
  const fr = sides.map((side) => joinWithAnd(side, 'fr'))
  if (sides.length === 2)
    return {
      en: `A network partition separates ${en[0]} from ${en[1]}.`,
      fr: `Une partition réseau laisse ${fr[0]} d’un côté, ${fr[1]} de l’autre.`,
    }
  return {
    en: `A network partition splits the nodes into ${sides.length} groups: ${en.join('; ')}.`,
    fr: `Une partition réseau sépare les nœuds en ${sides.length} groupes${NNBSP}: ${fr.join(`${NNBSP}; `)}.`,
  }
}

export const NORMAL_TRAFFIC = { en: 'Traffic is back to normal.', fr: 'Le trafic revient à la normale.' }

/** A ramp that was cut short ends on a factor with six decimals. Words give three. */
export const roundFactor = (factor: number): number => Math.round(factor * 1000) / 1000

export function trafficSentence(line: Extract<Intervention, { kind: 'traffic' }>): LocalizedText {
  const [first, factor] = [line.first, roundFactor(line.factor)]
  if (first === undefined && factor < 0.1) return { en: 'Traffic almost stops.', fr: 'Le trafic devient presque nul.' }
  if (first === undefined && factor === 1) return NORMAL_TRAFFIC
  // It may follow a higher or a lower rate, so it names no direction.
  if (first === undefined)
    return {
      en: `Traffic changes to ${factor} times its normal rate.`,
      fr: `Le trafic est multiplié par ${withDecimalComma(factor)}.`,
    }
  const [en, fr] = factor < first ? ['falls', 'baisse'] : ['rises', 'monte']
  return {
    en: `Traffic ${en} steadily from ${first} to ${factor} times its normal rate.`,
    fr: `Le trafic ${fr} progressivement de ${withDecimalComma(first)} à ${withDecimalComma(factor)} fois son niveau normal.`,
  }
}

export function smallestSide(groups: readonly (readonly string[])[]): readonly string[] {
  return groups.filter((group) => group.length > 0).sort((a, b) => a.length - b.length)[0] ?? []
}

export function restoreLink({ link }: { readonly link: LinkSelector }): LocalizedText {
  const { en, fr } = linkSubject(link)
  return { en: `restore ${uncapitalize(en)}`, fr: `rétablir ${uncapitalize(fr)}` }
}

export function repairDisk({ node }: { readonly node: string }): LocalizedText {
  return { en: `repair the disk on ${node}`, fr: `réparer le disque de ${node}` }
}
