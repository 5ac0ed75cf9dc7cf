// Makes the slide of a task, a challenge, an exercise, a lesson or a saved run.

import { readLink } from '../../../../runs/links/link.ts'
import { loadPatternOf } from '../../../../runs/patternOfRun.ts'
import { partLink } from '../../../../runs/plans/partLink.ts'
import type { LinkedPart, StoryPart } from '../../../../runs/plans/plan.ts'
import { patternFor } from '../../../../runs/subjects/designOfRun.ts'
import { resolveTwin } from '../../../../session/twin.ts'
import { MAX_QR_LENGTH } from '../../../lab/share/encodeQr.ts'
import { PART_KIND_NAMES } from '../../../learn/course/partKinds.ts'
import { MESSAGES } from '../../../ui/i18n/messages.ts'
import { loadBrief } from '../../projector/brief.ts'
import { shortPartLink } from '../../projector/shortPartLink.ts'
import type { Still } from '../../stills/still.ts'
import type { ExportEnvironment } from '../source.ts'
import type { AssignmentSlide } from './slide.ts'
import { findTaskScene, firstViolation } from './taskScene.ts'

type Assignment = Exclude<LinkedPart, StoryPart>

export async function assignmentSlide(
  part: Assignment,
  position: readonly string[],
  environment: ExportEnvironment,
): Promise<AssignmentSlide> {
  const { lang, baseUrl } = environment
  const hash = partLink(part, lang)
  return {
    kind: 'assignment',
    context: [...position, PART_KIND_NAMES[part.kind][lang], MESSAGES[lang].walkthrough.minutes(part.minutes)],
    heading: part.title[lang],
    link: baseUrl + (baseUrl.length + hash.length <= MAX_QR_LENGTH ? hash : shortPartLink(part)),
    ...(await loadBrief(part, lang)),
    stills: ['exercise', 'practice', 'lesson'].includes(part.kind) ? [] : await drawLinkedRun(part, hash, environment),
  }
}

/**
 * Draws a task at its scene, and any other run at the time that its link opens on, or else at its end. A challenge thus
 * shows how its setup plays out before the learner adds a fault. There is no drawing for a link that this version cannot
 * read, nor for an exercise, because an export never runs a learner's program.
 */
async function drawLinkedRun(
  part: Assignment,
  hash: string,
  { record, capture }: ExportEnvironment,
): Promise<readonly Still[]> {
  const link = await readLink(hash)
  if (!link.ok || link.run.exercise !== undefined || link.run.program !== undefined) return []
  const { run, comparison = null } = link
  const pattern = await loadPatternOf(run)
  if (!pattern) return []
  const main = await record(run, pattern)
  const twinRun = comparison && resolveTwin(run, comparison, pattern).run
  const twin = twinRun && (await record(twinRun, patternFor(twinRun, pattern)))
  const scene = part.kind === 'task' ? findTaskScene(part, main) : null
  // A design challenge starts out broken, but may have recovered by the end.
  const failureUs = part.kind === 'challenge' && run.design ? firstViolation(main) : undefined
  const atUs = Math.min(
    scene?.atUs ?? failureUs ?? link.atUs ?? run.until,
    run.until,
    main.frontier,
    twin?.frontier ?? run.until,
  )
  return capture({ recorded: { ...main, ...(twin && { twin }) }, comparison, atUs, shows: scene?.shows ?? 'picture' })
}
