// Keeps a fault for longer if work is still piling up when it ends, to see how long the design would last.
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design } from '../../designer/design.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { describeObjective } from '../../designer/objectives/wording.ts'
import type { Run } from '../../sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'
import { FAULT_FROM_US, type Fault, faultEndUs, LONG_FAULT_US } from './faults.ts'
import { type Growth, isBacklog } from './growth.ts'
import type { DesignJob, DesignJobResult } from './judgeDesign.ts'
import type { PileUp } from './weakPoints.ts'

/** The part of a table that runs designs. */
interface Runner {
  runOf(design: Design, fault: Fault | null, endUs: number): Run
  simulate(job: DesignJob): Promise<DesignJobResult>
}

/** Runs `design` until one of the objectives that it `judges` is missed. Returns null if that does not confirm the growth. */
export async function findPileUp(
  { runOf, simulate }: Runner,
  design: Design,
  fault: Fault | null,
  judges: readonly string[],
  suspected: Growth,
): Promise<PileUp | null> {
  if (fault?.kind === 'rolling-restart' || judges.length === 0) return null
  const endUs = Math.max(FAULT_FROM_US + LONG_FAULT_US, 2 * faultEndUs(design))
  const run = fault ? runOf(design, fault, endUs) : { ...runOf(design, null, endUs), until: LONG_FAULT_US }
  const { firstMiss, growth, limit } = await simulate({ run, judges, stopAtAny: judges, skipsRecovery: true })
  // A miss of the other kind, such as late requests beside a backlog, does not confirm the suspicion.
  const missesBacklog = firstMiss && objectivesById(design).get(firstMiss.objective)?.kind === 'backlog'
  const confirmed = limit || missesBacklog === isBacklog(design, suspected) ? suspected : growth
  if (!confirmed) return null

  const afterUs = firstMiss && (fault ? Math.min(firstMiss.atUs, endUs) - FAULT_FROM_US : firstMiss.atUs)
  const found = {
    component: confirmed.component,
    objective: firstMiss?.objective ?? null,
    missedAfterMs: afterUs && 1000 * Math.ceil(afterUs / US_PER_S),
  }
  const clause = describePileUp(design, fault, found)
  return { ...found, clause: nameComponents(clause, design), text: nameComponents(toSentence(clause), design) }
}

function describePileUp(design: Design, fault: Fault | null, found: Omit<PileUp, 'clause' | 'text'>): LocalizedText {
  const growth = describeGrowth(design, found)
  const objective = found.objective === null ? undefined : objectivesById(design).get(found.objective)
  if (!objective || found.missedAfterMs === null) return growth
  const { title } = describeObjective(objective)
  const time = formatDuration(found.missedAfterMs * US_PER_MS)
  const when = fault
    ? { en: `if the fault lasted about ${time.en}`, fr: `si la panne durait environ ${time.fr}` }
    : { en: `after about ${time.en}`, fr: `après environ ${time.fr}` }
  return {
    en: `${growth.en}, and “${title.en}” would be missed ${when.en}`,
    fr: `${growth.fr}, et l’objectif « ${title.fr} » serait manqué ${when.fr}`,
  }
}

function describeGrowth(design: Design, growth: Growth): LocalizedText {
  const { component } = growth
  if (component === null) return { en: 'waiting requests pile up', fr: 'les requêtes en attente s’accumulent' }
  return isBacklog(design, growth)
    ? {
        en: `unprocessed messages pile up in @${component}`,
        fr: `les messages non traités s’accumulent dans @${component}`,
      }
    : { en: `calls pile up in the queue of @${component}`, fr: `les appels s’accumulent dans la file de @${component}` }
}
