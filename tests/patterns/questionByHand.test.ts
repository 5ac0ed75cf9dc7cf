// A user who follows a situation's question at its pause gets the written answer, if one setting or a few clicks there do it.
import { describe, expect, test } from 'vitest'
import { healNetwork } from '../../src/app/lab/faults/healNetwork.ts'
import { toolsetOf } from '../../src/app/lab/faults/toolsetOf.ts'
import type { Pattern, ShowMe, Situation } from '../../src/pattern-api/definePattern.ts'
import { situationRun } from '../../src/pattern-api/initialRuns.ts'
import { registry } from '../../src/patterns/registry.ts'
import { createTestSession } from '../../src/session/testing/testSession.ts'
import { type Intervention, type InterventionKind, startTime } from '../../src/sim/intervention.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { sentenceNamer } from '../../src/text/nodeNames.ts'
import { interventionTimeOf } from '../../src/view/frame.ts'
import { applyTool } from '../../src/view/input/tools/tools.ts'
import type { ToolKind } from '../../src/view/input/tools/toolset.ts'
import { createFakeWorkers } from '../../src/worker/fakeWorkers.ts'

type Lab = ReturnType<typeof createTestSession>

const MAX_FRAMES = 1000

const TOOLS: Partial<Record<InterventionKind, ToolKind>> = {
  crash: 'crash',
  restart: 'crash',
  pause: 'pause',
  cut: 'cut',
}

const linesOf = (pattern: Pattern, situation: Situation): readonly Intervention[] =>
  situationRun(pattern, { ...situation, interventions: situation.showMe?.interventions ?? [] }).interventions

/** A clock is dragged, to a place that no hand can hit. The variant of a click is that of the pair's run that it lands in. */
function isDoneAtPause({ variant, parameters = {} }: ShowMe, lines: readonly Intervention[], pauseMs: number): boolean {
  if (lines.length > 1) return lines.every((line) => startTime(line) === pauseMs * US_PER_MS)
  if (lines.length > 0) return lines[0]?.kind !== 'skew'
  return Object.keys(parameters).length + (variant === undefined ? 0 : 1) === 1
}

/** Takes only its target from `line`. The rest is what the lab's tool or button makes of it at the playhead. */
function click(line: Intervention, { useSession, frames }: Lab): void {
  const session = useSession.getState()
  const at = interventionTimeOf(frames.current())
  const heal = line.kind === 'heal' && session.run && healNetwork(session.run, at)
  if (heal) session.applyEdit(heal, at)
  else if (line.kind === 'do') session.addInterventions({ kind: 'do', node: line.node, action: line.action, at })
  else {
    const link = 'link' in line ? ({ kind: 'link', a: line.link.a, b: line.link.b } as const) : null
    const target = 'node' in line ? ({ kind: 'node', id: line.node } as const) : link
    const context = { ...frames.current(), toolset: toolsetOf(session) }
    const action = applyTool({ kind: TOOLS[line.kind] ?? 'select' }, target, context)
    if (action?.type === 'intervene') session.addInterventions(...action.interventions)
  }
}

/** Plays until playback pauses by itself, and returns what it then says. It skips ahead to just before `ms`. */
async function playToConclusion(ms: number, lab: Lab) {
  const playback = lab.usePlayback.getState
  await lab.settle()
  if (lab.playhead() < ms * US_PER_MS) playback().seek(ms * US_PER_MS - 1)
  playback().play()
  for (let frame = 0; frame < MAX_FRAMES && playback().playing; frame++) {
    // The second run of a pair is not simulated here.
    lab.useSession.setState({ twinFrontier: Number.POSITIVE_INFINITY })
    await lab.settle()
    lab.frame(200)
  }
  const { concluded } = playback()
  return concluded === 'end' ? concluded : concluded?.conclusion
}

describe.each(registry)('$id', ({ load }) => {
  test('a question that takes one setting or clicks at its pause is answered when followed by hand', {
    tags: 'long',
  }, async () => {
    const pattern = (await load()).default
    const loadPattern = async () => pattern
    for (const situation of pattern.situations) {
      const { id, point, tryThis, showMe } = situation
      const lines = linesOf(pattern, situation)
      if (!point || !showMe || !isDoneAtPause(showMe, lines, point.madeAtMs)) continue
      // A setting does not extend the run, so its ending offers a later answer. An opening must not need that.
      if (situation !== pattern.situations[0] && showMe.answeredAtMs > situation.untilMs) continue
      // With reduced motion, an edit does not start playback, which must reach the answer all the same.
      const lab = createTestSession(createFakeWorkers(loadPattern), loadPattern, { prefersReducedMotion: true })
      const session = lab.useSession.getState
      await session().openSituation(pattern, situation)
      expect(await playToConclusion(point.madeAtMs, lab), id).toEqual(point.says)

      const [line] = lines
      const [setting] = Object.entries(showMe.parameters ?? {})
      for (const clicked of lines) {
        click(clicked, lab)
        await lab.settle()
      }
      if (!line && setting) session().setParameter(...setting)
      else if (!line) session().setVariant(showMe.variant ?? '')
      expect.soft(await playToConclusion(showMe.answeredAtMs, lab), id).toEqual(showMe.answer)

      const { topology } = session()
      if (!line || lines.length > 1 || !('node' in line) || !topology) continue
      for (const lang of ['en', 'fr'] as const) {
        const name = sentenceNamer(topology, lang)(line.node)
        expect
          .soft(tryThis?.[lang].toLowerCase(), `The question of ${id} names its node.`)
          .toContain(name.toLowerCase())
      }
    }
  })
})
