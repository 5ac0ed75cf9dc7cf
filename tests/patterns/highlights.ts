// Checks that whatever a story's step highlights is really drawn when its caption appears, and that no frame crosses a text.

import type { Shape } from '../../src/drawing/canvas/canvas.ts'
import { type Box, boxAround, overlapOf, padBox } from '../../src/drawing/canvas/geometry.ts'
import { emphasize } from '../../src/drawing/emphasis.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import type { Step, Walkthrough } from '../../src/pattern-api/walkthrough.ts'
import type { RehearsedStep } from '../../src/runs/walkthroughs/rehearsal.ts'
import { drawSample } from './drawings.ts'
import { loadPictureOf } from './pictures.ts'

export async function findHighlightProblems(
  walkthrough: Walkthrough,
  played: readonly RehearsedStep[],
): Promise<string[]> {
  const problems: string[] = []
  for (const [index, rehearsed] of played.entries()) {
    const step = walkthrough.steps[index] as Step
    const { nodes = [], parts = [], shows = 'topology' } = step
    const onNetwork = shows === 'picture' ? [] : nodesOnNetwork(walkthrough, rehearsed)
    const drawings = shows === 'topology' ? [[]] : await shapesDrawnBy(step, rehearsed)
    const isMarked = (id: string) => drawings.every((shapes) => shapes.some(({ parts }) => parts.includes(id)))
    const undrawn = [
      ...nodes.filter((id) => !onNetwork.includes(id) && !isMarked(id)).map((id) => `the node “${id}”`),
      ...parts.filter((id) => !isMarked(id)).map((id) => `the part “${id}”`),
    ]
    problems.push(
      ...undrawn.map((name) => `${walkthrough.id}, step ${index + 1}: ${name} is highlighted but not drawn.`),
      ...new Set(
        drawings
          .flatMap(findCrossedTexts)
          .map((text) => `${walkthrough.id}, step ${index + 1}: a highlight’s frame crosses “${text}”.`),
      ),
    )
  }
  return problems
}

/** A walkthrough that positions its nodes hides the others. */
function nodesOnNetwork({ places }: Walkthrough, { recorded: { run, pattern } }: RehearsedStep): string[] {
  const { nodes } = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  return nodes.map(({ id }) => id).filter((id) => !places || (id in places.wide && id in places.tall))
}

/** Returns the shapes that the picture draws at the end of the step, in each of its layouts. */
async function shapesDrawnBy(step: Step, { recorded, to }: RehearsedStep): Promise<readonly (readonly Shape[])[]> {
  const picture = await loadPictureOf(recorded.run)
  if (!picture) return [[]]
  const sample = { recorded, t: to, selectedPart: selectedPartOf(step), hidden: step.hides }
  const highlighted = [...(step.nodes ?? []), ...(step.parts ?? [])]
  return drawSample(picture, sample).map(({ shapes, places }) => emphasize(shapes, highlighted, places))
}

/** A frame may reach this far into a text’s box, in px, without seeming to touch its letters. */
const LEEWAY = 1

function findCrossedTexts(shapes: readonly Shape[]): string[] {
  const frames = shapes.filter(({ key }) => key.endsWith('/halo'))
  return shapes.flatMap(({ text, footprint }) => {
    if (!text || !footprint) return []
    const letters = padBox(footprint.box, -LEEWAY)
    const isCrossed = frames.some((frame) => {
      const [box, reach] = [boxOfFrame(frame), (frame.strokeWidth ?? 0) / 2]
      return overlapOf(letters, padBox(box, reach)) > overlapOf(letters, padBox(box, -reach)) + 1
    })
    return isCrossed ? text.content : []
  })
}

/** A rounded path begins with `M`, its first point, `h`, its straight width, and `a`, its radius. */
function boxOfFrame(frame: Shape): Box {
  const [, top = 0, across = 0, radius = 0] = frame.path?.slice(1).split(/[ ha]/).map(Number) ?? []
  return boxAround(frame, { width: across + 2 * radius, height: -2 * top })
}

/** The picture receives the first of a step's highlights as its `selectedPart`. */
export function selectedPartOf({ nodes = [], parts = [] }: Step): string | undefined {
  return nodes[0] ?? parts[0]
}
