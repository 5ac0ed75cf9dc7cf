// Why a database, a cache or a CDN answered a read without an acknowledged write.
import { US_PER_MS } from '../../sim/time.ts'
import type { AccountStep } from '../../sim/violation.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { worstStalenessMs } from '../document/cachedReads.ts'
import { type Answer, answersFold, stalenessUs } from '../objectives/freshReads.ts'
import type { Cause, TracedViolation } from './cause.ts'
import { ACKNOWLEDGED, acknowledges, type SentReply } from './replication.ts'

const STALE: LocalizedText = { en: 'stale read', fr: 'lecture périmée' }
const STORED: LocalizedText = { en: 'entry stored', fr: 'entrée stockée' }

type Cached = NonNullable<Answer['cached']>

function* staleAnswers(design: Design, { trace }: TracedViolation, staleMs: number): Generator<Answer> {
  const { start, next } = answersFold(design)
  let [state, id] = [start, 0]
  for (const event of trace) {
    state = next(state, event, id)
    if (state.latest?.id === id && stalenessUs(state.latest) > staleMs * US_PER_MS) yield state.latest
    id += 1
  }
}

export function causeOfStaleRead(design: Design, staleMs: number, violation: TracedViolation): Cause {
  const [write, read] = violation.evidence as [SentReply, SentReply]
  const answers = [...staleAnswers(design, violation, staleMs)]
  const cached = answers[0]?.cached
  const key = cached?.entry.key ?? read.message.key
  const worst = answers.reduce((a, b) => (stalenessUs(b) > stalenessUs(a) ? b : a))
  // Entries that outlive the run would have grown staler still.
  const mayGrow = worst.cached && worstStalenessMs(design) * US_PER_MS > (answers.at(-1) as Answer).t
  const delay = formatDuration(read.t - write.t)
  const source = cached ? describeEntry(cached, read) : { en: '', fr: '' }
  const mark = { node: read.from, label: STALE, isWrong: true }
  const stored = cached?.entry.stored
  const steps = [
    ...(cached ? stepsOfEntry(cached, read.from) : []),
    { event: write, says: acknowledges(write, key) },
    { event: read, says: cached ? answersFromEntry(cached, read) : readsShortLog(read) },
  ]
  return {
    what: {
      en: `@${read.from} answered a read of key ${key}${source.en} without the write that @${write.from} had acknowledged ${delay.en} earlier.`,
      fr: `@${read.from} a répondu à une lecture de la clé ${key}${source.fr} sans l’écriture que @${write.from} avait acquittée ${delay.fr} plus tôt.`,
    },
    marks: [mark],
    steps: steps.sort((a, b) => a.event.t - b.event.t),
    diagram: {
      kind: 'lanes',
      points: [
        { node: write.from, t: write.t, label: ACKNOWLEDGED },
        ...(stored ? [{ node: read.from, t: stored.t, label: STORED }] : []),
        { ...mark, t: read.t },
      ],
    },
    severity: {
      unit: 'stale-ms',
      value: Math.ceil(stalenessUs(worst) / US_PER_MS),
      ...(mayGrow && { isLowerBound: true }),
    },
  }
}

/** A warm entry is at least as old as the run. */
function describeEntry({ entry: { stored } }: Cached, { t, message }: SentReply): LocalizedText {
  const { en, fr } = formatDuration(t - (stored?.t ?? 0))
  const isExpired = message.type === 'response' && message.isStale
  return {
    en: ` from an ${isExpired ? 'expired ' : ''}entry that was ${stored ? '' : 'at least '}${en} old,`,
    fr: ` avec une entrée ${isExpired ? 'expirée, ' : ''}vieille ${stored ? 'de' : 'd’au moins'} ${fr},`,
  }
}

function stepsOfEntry({ entry: { key, stored }, read: { event } }: Cached, cache: string): AccountStep[] {
  if (!stored) return []
  if (!event) {
    const says = {
      en: `@${cache} stores an entry for key ${key}, made from one that was cached before the run began.`,
      fr: `@${cache} stocke une entrée pour la clé ${key}, à partir d’une autre qui était déjà en cache au début de l’exécution.`,
    }
    return [{ event: stored, says }]
  }
  const position = 'position' in event.message ? event.message.position : undefined
  const log =
    position === undefined
      ? { en: '', fr: '' }
      : { en: ` Its log ends at write ${position}.`, fr: ` Son journal s’arrête à l’écriture n° ${position}.` }
  return [
    {
      event,
      says: { en: `@${event.from} reads key ${key}.${log.en}`, fr: `@${event.from} lit la clé ${key}.${log.fr}` },
    },
    {
      event: stored,
      says: {
        en: `@${cache} stores an entry that holds the result of that read.`,
        fr: `@${cache} stocke une entrée qui contient le résultat de cette lecture.`,
      },
    },
  ]
}

function answersFromEntry({ entry: { key, stored } }: Cached, { from }: SentReply): LocalizedText {
  const entry = stored
    ? { en: 'that entry', fr: 'cette entrée' }
    : { en: 'an entry that it had before the run began', fr: 'une entrée antérieure au début de l’exécution' }
  return {
    en: `@${from} answers a read of key ${key} from ${entry.en}. A write invalidates no entry.`,
    fr: `@${from} répond à une lecture de la clé ${key} avec ${entry.fr}. Une écriture n’invalide aucune entrée.`,
  }
}

function readsShortLog({ from, message: { key, position } }: SentReply): LocalizedText {
  return {
    en: `@${from} reads key ${key}, but its log ends at write ${position}.`,
    fr: `@${from} lit la clé ${key}, mais son journal s’arrête à l’écriture n° ${position}.`,
  }
}
