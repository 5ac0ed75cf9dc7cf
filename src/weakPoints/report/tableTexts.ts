// What the page and the command say about the table. Components and nodes are mentioned as `@id`.
import { describeFailure } from '../../designer/causes/causeTexts.ts'
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design, Zone } from '../../designer/design.ts'
import { clientsOf, stepsOf } from '../../designer/document/wiring.ts'
import { FAULT_NAMES } from '../../designer/faultNames.ts'
import type { FailureCount, Severity } from '../../designer/measurements/measurements.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { describeObjective } from '../../designer/objectives/wording.ts'
import { quote } from '../../runs/why/texts.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import { capitalize } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mentionAll } from '../../text/mentions.ts'
import { formatNumber } from '../../text/numbers.ts'
import { pluralize } from '../../text/pluralize.ts'
import { counted, inBoth, joinPhrases, joinSentences, toSentence } from '../../text/sentences.ts'
import {
  FAULT_FROM_US,
  FAULT_TO_US,
  type Fault,
  interventionsOf,
  isSystemFault,
  lastEndUs,
  SLOWDOWN,
  type SystemFault,
  victimOf,
} from '../cases/faults.ts'
import { RECOVERY_WATCH_US } from '../damage/figures.ts'
import { coversAllRoutes } from '../damage/outage.ts'
import { isMinor, isRate } from '../damage/severity.ts'
import { describeDroppedMessages } from '../warnings/droppedMessages.ts'
import type { Case, Headroom, Outage, OutageFigures } from '../weakPoints.ts'
import { type Finding, findingsOf, type Outcome, shownWarnings } from './findings.ts'

export const formatPercent = (value: number): LocalizedText => ({
  en: `${value}%`,
  fr: `${formatNumber(value, 'fr')} %`,
})
const formatFactor = (factor: number): LocalizedText => inBoth((lang) => `${formatNumber(factor, lang)}×`)

/** `short` fits in a cell, and `long` is a clause. */
export function describeSeverity({
  unit,
  value,
  isLowerBound,
  requests,
}: Severity): Record<'short' | 'long', LocalizedText> {
  const isDuration = unit === 'wait-ms' || unit === 'stale-ms'
  const number = isDuration ? formatDuration(value * US_PER_MS) : inBoth((lang) => formatNumber(value, lang))
  const sign = isLowerBound ? '≥' : ''
  const en = `${isLowerBound ? 'at least ' : ''}${number.en}`
  const fr = `${isLowerBound ? 'au moins ' : ''}${number.fr}`
  const short = (enUnit: string, frUnit: string) => ({ en: sign + number.en + enUnit, fr: sign + number.fr + frUnit })
  const s = pluralize('fr', value, '', 's')
  switch (unit) {
    case 'success-percent': {
      const route = requests?.route
      const which =
        route === undefined
          ? { en: 'all requests', fr: 'de l’ensemble des requêtes' }
          : { en: `“${route}” requests`, fr: `des requêtes « ${route} »` }
      return {
        short: formatPercent(value),
        long: {
          en: `the success rate of ${which.en} falls to ${en}%`,
          fr: `le taux de réussite ${which.fr} tombe à ${fr} %`,
        },
      }
    }
    case 'wait-ms':
      return { short: short('', ''), long: { en: `a message waits ${en}`, fr: `un message attend ${fr}` } }
    case 'dead-letters':
      return {
        short: short(' dead', ` rebut${s}`),
        long: {
          en: `${en} ${pluralize('en', value, 'message becomes a dead letter', 'messages become dead letters')}`,
          fr: `on compte ${fr} message${s} au rebut`,
        },
      }
    case 'lost-messages':
      return {
        short: short(' lost', ` perdu${s}`),
        long: {
          en: `${en} ${pluralize('en', value, 'message is', 'messages are')} lost`,
          fr: `on perd ${fr} message${s}`,
        },
      }
    case 'lost-writes':
      return {
        short: short(' lost', ` perte${s}`),
        long: {
          en: `${en} acknowledged ${pluralize('en', value, 'write is', 'writes are')} lost`,
          fr: `on perd ${fr} écriture${s} acquittée${s}`,
        },
      }
    case 'stale-ms':
      return {
        short: short(' stale', ' de retard'),
        long: { en: `a read is ${en} out of date`, fr: `une lecture a ${fr} de retard` },
      }
    case 'duplicates':
      return {
        short: short(' dup.', ' dup.'),
        long: {
          en: `${en} duplicate ${pluralize('en', value, 'write is', 'writes are')} applied`,
          fr: `on compte ${fr} écriture${s} en double`,
        },
      }
    case 'calls-per-request':
      return {
        short: short(' calls', ` appel${s}`),
        long: { en: `a request makes ${en} database calls`, fr: `une requête fait ${fr} appel${s} à la base` },
      }
  }
}

interface Harm extends Record<'short' | 'long', LocalizedText> {
  /** For a cell: the route that suffers, if the design has several, and how long, if the outage ended. */
  readonly notes: Readonly<Record<'route' | 'duration', LocalizedText | null>>
}

const ALL_ROUTES: LocalizedText = { en: 'all', fr: 'toutes' }

/**
 * What a cell says about a finding. A percentage is that of an outage. Where a fault causes none, the misses are counted,
 * because the success of the worst window would pass for that of the whole fault.
 */
export function describeHarm(design: Design, { violation: { severity, needsFault }, outage }: Finding): Harm {
  const route = outage && coversAllRoutes(outage) ? undefined : (outage?.route ?? severity.requests?.route)
  const figures = outage?.allRoutes ?? outage
  const isCount = figures ? figures.successPercent === null : isMinor(severity) || (needsFault && isRate(severity))
  // "All 1 miss" would make no sense.
  const everyRoute = isCount ? null : ALL_ROUTES
  const name = route === undefined ? everyRoute : inBoth(() => route)
  const routes = new Set(clientsOf(design).flatMap((client) => Object.keys(client.routes)))
  const time = figures?.endedAfterMs ? formatDuration(figures.endedAfterMs * US_PER_MS) : null
  const notes = {
    route: isRate(severity) && routes.size > 1 ? name : null,
    duration: time && { en: `for ${time.en}`, fr: `sur ${time.fr}` },
  }
  if (!outage) return { ...(isCount ? describeMisses(severity) : describeSeverity(severity)), notes }
  const { missed, successPercent } = outage.allRoutes ?? outage
  return {
    short:
      successPercent === null ? countMisses(missed, outage.isLowerBound ? '≥' : '') : formatPercent(successPercent),
    long: nameComponents(describeOutage(design, outage), design),
    notes,
  }
}

const countMisses = (count: number, sign = ''): LocalizedText =>
  counted(count, [`${sign}# miss`, `${sign}# misses`], [`${sign}# échec`, `${sign}# échecs`])

function describeMisses({ requests }: Severity): Record<'short' | 'long', LocalizedText> {
  const { missed = 0, route } = requests ?? {}
  const [en, fr] = route === undefined ? ['', ''] : [` “${route}”`, ` « ${route} »`]
  return {
    short: countMisses(missed),
    long: counted(
      missed,
      [`#${en} request counts against the objective`, `#${en} requests count against the objective`],
      [`# requête${fr} fait manquer l’objectif`, `# requêtes${fr} font manquer l’objectif`],
    ),
  }
}

export function nameRequests(design: Design, { client, route }: Pick<Outage, 'client' | 'route'>): LocalizedText {
  const hasOthers = clientsOf(design).length > 1
  return {
    en: `“${route}” requests${hasOthers ? ` from @${client}` : ''}`,
    fr: `requêtes « ${route} »${hasOthers ? ` de @${client}` : ''}`,
  }
}

/** Returns a clause. */
export function describeOutage(design: Design, outage: Outage): LocalizedText {
  const { missed, successPercent, endedAfterMs } = outage
  if (outage.isTotal)
    return {
      en: 'all requests fail or are late during the fault',
      fr: 'toutes les requêtes échouent ou arrivent trop tard pendant la panne',
    }
  const named = nameRequests(design, outage)
  if (outage.allRoutes) return describeAllRoutes(outage.allRoutes, outage, named)
  const { neverUses } = outage
  const { en, fr } = neverUses
    ? { en: `${named.en}, which never use @${neverUses},`, fr: `${named.fr}, qui n’utilisent jamais @${neverUses},` }
    : named
  const share = describeShare(outage)
  if (successPercent === null)
    return {
      en: `${outage.isLowerBound ? 'at least ' : ''}${share.en} ${en} ${pluralize('en', missed, 'fails or is', 'fail or are')} late`,
      fr: `${outage.isLowerBound ? 'au moins ' : ''}${share.fr} ${fr} ${pluralize('fr', missed, 'échoue ou arrive', 'échouent ou arrivent')} trop tard`,
    }
  const time = endedAfterMs === null ? null : formatDuration(endedAfterMs * US_PER_MS)
  return {
    en: `${share.en} ${en} fail or are late ${time ? `for ${time.en}, then the route recovers` : 'during the fault'}`,
    fr: `${share.fr} ${fr} échouent ou arrivent trop tard ${time ? `pendant ${time.fr}, puis la route se rétablit` : 'pendant la panne'}`,
  }
}

const formatLoss = ({ successPercent }: OutageFigures): LocalizedText =>
  formatPercent(Math.round(10 * (100 - (successPercent ?? 0))) / 10)

/** The words before the name of the requests that are missed. */
function describeShare(outage: OutageFigures): LocalizedText {
  const { requests, missed, successPercent } = outage
  if (successPercent === null) return { en: `${missed} of the ${requests}`, fr: `${missed} des ${requests}` }
  if (successPercent === 0 && missed === requests) return { en: 'all', fr: 'toutes les' }
  const lost = formatLoss(outage)
  return { en: `${lost.en} of the`, fr: `${lost.fr} des` }
}

/** `named` are the requests of the `worst` route. */
function describeAllRoutes(all: OutageFigures, worst: OutageFigures, named: LocalizedText): LocalizedText {
  const describeSpan = ({ endedAfterMs }: OutageFigures): LocalizedText => {
    if (endedAfterMs === null) return { en: ' during the fault', fr: ' pendant la panne' }
    const time = formatDuration(endedAfterMs * US_PER_MS)
    return { en: ` for ${time.en}`, fr: ` pendant ${time.fr}` }
  }
  const [lost, span, share] = [formatLoss(all), describeSpan(all), describeShare(worst)]
  const ownSpan = worst.endedAfterMs === all.endedAfterMs ? { en: '', fr: '' } : describeSpan(worst)
  return {
    en: `${lost.en} of all requests fail or are late${span.en}, including ${share.en} ${named.en}${ownSpan.en}`,
    fr: `${lost.fr} de l’ensemble des requêtes échouent ou arrivent trop tard${span.fr}, dont ${share.fr} ${named.fr}${ownSpan.fr}`,
  }
}

export const exceptTheLast = ({ en, fr }: LocalizedText): LocalizedText => ({
  en: `${en}, except the last ones, which succeed once it has ended`,
  fr: `${fr}, sauf les dernières, qui aboutissent une fois la panne terminée`,
})

export const nameStandby = (name: string): LocalizedText => ({ en: `${name} (standby)`, fr: `${name} (secours)` })

export function nameSystemFault(fault: SystemFault): LocalizedText {
  if (fault.kind === 'rolling-restart') return FAULT_NAMES[fault.kind]
  const zone = fault.zone.toUpperCase()
  return { en: `Loss of zone ${zone}`, fr: `Perte de la zone ${zone}` }
}

export function describeEmptyZone(zone: Zone): LocalizedText {
  const name = zone.toUpperCase()
  return {
    en: `Nothing runs in zone ${name}, so its loss is not tested.`,
    fr: `Rien ne tourne dans la zone ${name} : sa perte n’est donc pas testée.`,
  }
}

export function allInZone(ids: readonly string[], zone: Zone): LocalizedText {
  const { en, fr } = mentionAll(ids, 'de')
  const name = zone.toUpperCase()
  return { en: `Every replica of ${en} is in zone ${name}.`, fr: `Tous les réplicas ${fr} sont dans la zone ${name}.` }
}

function faultClause(design: Design, fault: Fault): LocalizedText {
  if (fault.kind === 'rolling-restart')
    return { en: 'the replicas restart in turn', fr: 'les réplicas redémarrent tour à tour' }
  if (fault.kind === 'zone') {
    const zone = fault.zone.toUpperCase()
    return { en: `zone ${zone} goes down`, fr: `la zone ${zone} tombe` }
  }
  const { component, kind } = fault
  const node = victimOf(design, fault)
  switch (kind) {
    case 'kill':
      return { en: `@${node} is killed`, fr: `le processus de @${node} est tué` }
    case 'crash':
      return { en: `@${node} goes silent`, fr: `@${node} ne répond plus` }
    case 'slow':
      return { en: `@${node} is ${SLOWDOWN} times slower`, fr: `@${node} met ${SLOWDOWN} fois plus de temps` }
    case 'all-slow':
      return {
        en: `every replica of @${component} is ${SLOWDOWN} times slower`,
        fr: `chaque réplica de @${component} met ${SLOWDOWN} fois plus de temps`,
      }
    case 'cut-off':
      return { en: `@${node} is cut off`, fr: `@${node} perd le réseau` }
  }
}

export function faultStrikes(design: Design, fault: Fault): LocalizedText {
  const { en, fr } = faultClause(design, fault)
  const end = formatDuration(lastEndUs(interventionsOf(design, fault)))
  return {
    en: `${capitalize(en)}. The fault lasts until ${end.en}.`,
    fr: `${capitalize(fr)}. La panne dure jusqu’à ${end.fr}.`,
  }
}

/** Turns a clause into a sentence that says under which fault it happens. */
export function sayWhen(design: Design, fault: Fault | null, { en, fr }: LocalizedText): LocalizedText {
  if (!fault) return { en: `Without faults, ${en}.`, fr: `Sans panne, ${fr}.` }
  const when = faultClause(design, fault)
  return { en: `When ${when.en}, ${en}.`, fr: `Quand ${when.fr}, ${fr}.` }
}

/** The clauses of a case. Its warnings come first, unless it has a surprise. */
export function describeOutcome(design: Design, tried: Outcome): LocalizedText[] {
  const harms = findingsOf(tried).map((finding) => describeHarm(design, finding).long)
  return harms.toSpliced(tried.bystander ? 1 : 0, 0, ...shownWarnings(tried).map(({ long }) => long))
}

/** Says all that a cell shows, in sentences. */
export function describeCase(design: Design, fault: Fault | null, tried: Outcome): LocalizedText {
  const harms = joinSentences(
    describeOutcome(design, tried).map((clause, index) =>
      index === 0 ? sayWhen(design, fault, clause) : toSentence(clause),
    ),
  )
  const ending = { en: ', and the system stays down', fr: ', et le système ne se rétablit pas' }
  return nameComponents(
    tried.collapse ? inBoth((lang) => `${harms[lang].slice(0, -1)}${ending[lang]}.`) : harms,
    design,
  )
}

export function nameWorst(fault: Fault): LocalizedText {
  let subject = { en: `@${fault.component}`, fr: `@${fault.component}` }
  if (!isSystemFault(fault) && fault.isStandby)
    subject = { en: `the standby of @${fault.component}`, fr: `le réplica de secours de @${fault.component}` }
  if (fault.kind === 'zone')
    subject = { en: `zone ${fault.zone.toUpperCase()}`, fr: `la zone ${fault.zone.toUpperCase()}` }
  if (fault.kind === 'rolling-restart') subject = { en: 'the rolling restart', fr: 'le redémarrage progressif' }
  return { en: `The worst weak point is ${subject.en}`, fr: `Le principal point faible est ${subject.fr}` }
}

export const NEEDS_FAULT: LocalizedText = {
  en: 'Without it, this does not happen.',
  fr: 'Sans elle, ce problème ne se produit pas.',
}

export const SAME_WITHOUT_FAULT: LocalizedText = {
  en: 'This objective is also missed without the fault. Here is what happens in that run.',
  fr: 'Cet objectif est aussi manqué sans la panne. Voici ce qui se passe alors.',
}

export const WORSE_WITH_FAULT: LocalizedText = {
  en: 'This objective is also missed without the fault, but the fault makes it worse.',
  fr: 'Cet objectif est aussi manqué sans la panne, mais celle-ci aggrave la situation.',
}

export function describeCollapse(design: Design): LocalizedText {
  const { en, fr } = formatDuration(RECOVERY_WATCH_US)
  return joinSentences([
    {
      en: `The system is still down ${en} after the fault has ended.`,
      fr: `${fr} après la fin de la panne, le système n’est toujours pas rétabli.`,
    },
    describeAssumptions(design),
  ])
}

/** Names the settings that decide whether a collapse lasts in real software, and that this design leaves off. */
function describeAssumptions({ components }: Design): LocalizedText | null {
  const finishesWork = components.some(
    (one) => (one.kind === 'service' || one.kind === 'database') && !one.cancelsAbandoned,
  )
  const dropsLate = components.flatMap(stepsOf).some(({ step }) => 'call' in step && step.cache && !step.lateFill)
  if (!finishesWork && !dropsLate) return null
  const { en, fr } = joinPhrases([
    finishesWork && {
      en: 'servers do not cancel abandoned work',
      fr: 'des serveurs n’annulent pas le travail abandonné',
    },
    dropsLate && {
      en: 'late responses do not fill the cache',
      fr: 'les réponses tardives ne remplissent pas le cache',
    },
  ])
  return {
    en: `In this design, ${en}. If your software differs, change that in the settings: it can decide whether a collapse lasts.`,
    fr: `Dans cette architecture, ${fr}. Si votre logiciel fait autrement, modifiez les réglages : le rétablissement peut en dépendre.`,
  }
}

/** If the bottleneck `isFull`, it ran out of workers. Otherwise, `failure` is the most frequent error. */
export function describeHeadroom(
  design: Design,
  headroom: Omit<Headroom, 'text'>,
  isFull: boolean,
  failure?: Omit<FailureCount, 'count'>,
): LocalizedText {
  const { factor, isAtBound, bottleneck } = headroom
  if (factor === 0)
    return {
      en: 'The headroom is only measured once the design passes without faults.',
      fr: 'La marge n’est mesurée qu’une fois le test sans panne réussi.',
    }
  const held = formatFactor(factor)
  const length = formatDuration(FAULT_TO_US - FAULT_FROM_US)
  const error = failure && describeFailure(failure)
  let limit: LocalizedText | null = null
  if (isAtBound)
    limit = { en: 'The search for its limit goes no higher.', fr: 'La recherche de sa limite ne va pas plus loin.' }
  else if (isFull)
    limit = { en: `Beyond that, @${bottleneck} fills first.`, fr: `Au-delà, @${bottleneck} sature en premier.` }
  else if (error)
    limit = {
      en: `Beyond that, the limit is ${error.en}.`,
      fr: `Au-delà, le facteur limitant est ${error.fr}.`,
    }
  else if (bottleneck)
    limit = {
      en: `Beyond that, requests take too long in @${bottleneck}.`,
      fr: `Au-delà, les requêtes passent trop de temps dans @${bottleneck}.`,
    }
  const condition = design.zones
    ? { en: 'as long as every zone is up', fr: 'tant que toutes les zones fonctionnent' }
    : { en: 'as long as nothing fails', fr: 'tant que rien ne tombe en panne' }
  return joinSentences([
    {
      en: `The design holds ${isAtBound ? 'at least ' : ''}${held.en} its traffic for ${length.en}, ${condition.en}.`,
      fr: `L’architecture supporte ${isAtBound ? 'au moins ' : ''}${held.fr} son trafic pendant ${length.fr}, ${condition.fr}.`,
    },
    limit,
  ])
}

/** It only says “recovers” if no message was dropped, and names the objectives that the messages missed. */
export function describeSpike(
  design: Design,
  factor: number,
  spike: Pick<Case, 'recovers' | 'droppedMessages' | 'verdicts'>,
): LocalizedText | null {
  const { recovers, droppedMessages } = spike
  if (recovers === null) return null
  const after = ({ en, fr }: LocalizedText): LocalizedText => ({
    en: `After a spike of ${formatFactor(factor).en}, ${en}.`,
    fr: `Après un pic à ${formatFactor(factor).fr}, ${fr}.`,
  })
  if (!recovers)
    return joinSentences([
      after({ en: 'the system stays down', fr: 'le système ne se rétablit pas' }),
      describeAssumptions(design),
    ])
  if (droppedMessages) return after(describeDroppedMessages(droppedMessages))
  const titles = [...objectivesById(design)]
    .filter(([id]) => spike.verdicts[id] === 'violated')
    .map(([, objective]) => describeObjective(objective).title)
  const missed = joinPhrases(titles.map(quote))
  return after(
    titles.length > 0
      ? {
          en: `the system misses ${missed.en} before it recovers`,
          fr: `le système manque ${missed.fr} avant de se rétablir`,
        }
      : { en: 'the system recovers', fr: 'le système se rétablit' },
  )
}
