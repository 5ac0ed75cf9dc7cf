// The card's way out of trouble: the repair that the worker has tested, or else that of every fault, or else a new start.
import { useMemo } from 'react'
import { labelRepairs } from '../../../impact/repairWording.ts'
import { findLastingFaults, type Repairs } from '../../../impact/withRepairs.ts'
import { findChallenge } from '../../../pattern-api/challenge.ts'
import { challengeRun } from '../../../pattern-api/initialRuns.ts'
import { isTask } from '../../../runs/subjects/isTask.ts'
import { newInterventions } from '../../../session/edits.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { frames } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { printIntervention } from '../../../sim/interventions/syntax/print.ts'
import { interventionTimeOf } from '../../../view/frame.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { useOffer, useShownStatus } from './statusStore.ts'
import { statusTexts } from './texts.ts'

export type RepairAction = ({ readonly kind: 'repair' } & Repairs) | { readonly kind: 'startAgain' }

export function useRepair(): { readonly label: string; readonly action: RepairAction } | null {
  const { language } = useMessages()
  const { step } = useOffer()
  const topology = useSession((session) => session.topology)
  const faults = useFaultsToRepair()
  if (step?.kind === 'repair' && !ignoresUser(step, faults)) return { label: step.label[language], action: step }
  if (topology && faults.length > 0) {
    const { repairEverything } = statusTexts[language]
    const label = faults.length > 1 ? repairEverything : labelRepairs({ faults }, topology)[language]
    return { label, action: { kind: 'repair', faults } }
  }
  return step?.kind === 'startAgain' ? { label: statusTexts[language].startAgain, action: step } : null
}

/** True if the user has added some of the `lasting` faults, and the repair ends none of those. */
function ignoresUser(repair: Repairs, lasting: readonly Intervention[]): boolean {
  const { run, past } = useSession.getState()
  if (!run) return false
  const own = newInterventions(openedRunOf(run, past), run).map(printIntervention)
  const isOwn = (fault: Intervention) => own.includes(printIntervention(fault))
  return lasting.some(isOwn) && !repair.faults.some(isOwn)
}

function useFaultsToRepair(): Intervention[] {
  const run = useSession((session) => session.run)
  const actionCount = useShownStatus((shown) => shown.actionCount)
  // A full disk crashes its node without an action.
  const downCount = useAtPlayhead(
    ({ snapshot }) => Object.values(snapshot.nodes).filter(({ status }) => status === 'crashed').length,
  )
  return useMemo(findFaultsToRepair, [run, actionCount, downCount])
}

/** The faults in force at the playhead, except those that a task came with. */
function findFaultsToRepair(): Intervention[] {
  const { run, pattern, topology, past } = useSession.getState()
  if (!run || !pattern || !topology) return []
  const frame = frames.current()
  const nodes = Object.values(frame.snapshot.nodes)
  // After a step back, a fault can be just ahead of the playhead. It has not been shown.
  const t = frame.playing ? interventionTimeOf(frame) : frame.t
  const faults = findLastingFaults(run, pattern, topology.nodes, nodes, t)
  if (!isTask(run)) return faults
  const challenge = findChallenge(pattern, run.challenge)
  const given = challenge ? challengeRun(pattern, challenge) : openedRunOf(run, past)
  const own = newInterventions(given, { ...run, interventions: faults })
  // Healing a partition would also end the task's cut.
  const hasGivenCut = faults.some((fault) => fault.kind === 'cut' && fault.to === undefined && !own.includes(fault))
  return own.filter(({ kind }) => !(kind === 'partition' && hasGivenCut))
}
