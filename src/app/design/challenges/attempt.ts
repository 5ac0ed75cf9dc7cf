// Puts one of a challenge's runs on screen. Replacing the run is an edit, so the learner can undo it.
import { attemptRun } from '../../../designer/challenges/attemptRun.ts'
import type { DesignChallenge } from '../../../designer/challenges/challenge.ts'
import type { Design } from '../../../designer/design.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { pauseAt, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { compareWith } from '../../display/comparison/comparisonActions.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { showDesignTab } from '../state/designTab.ts'

export function startAgain(challenge: DesignChallenge): void {
  replaceRun(attemptRun(challenge))
  showDesignTab('build')
}

export function watchSeed(challenge: DesignChallenge, design: Design, seed: number): void {
  replaceRun(attemptRun(challenge, design, seed))
  showDesignTab('run')
  usePlayback.getState().play()
}

/** Plays the learner's design beside the one that the challenge started from, which is labelled `name`. */
export function compareWithStart(challenge: DesignChallenge, name: string): void {
  pauseAt(0)
  compareWith({ parameters: {}, design: writeDesign({ ...challenge.start, name }) })
  usePlayback.getState().play()
}

function replaceRun(replacement: Run): void {
  pauseAt(0)
  reportProblems(useSession.getState().applyEdit((run) => ({ ...run, ...replacement })))
}
