// Replaces the mentions of nodes (`@p1`) in a pattern's texts with the nodes' names. `definePattern` applies it, so the
// page, the command line and the library all receive plain text.
import type { Model, NodeSpec } from '../sim/model.ts'
import type { Settings } from '../sim/run.ts'
import { resolveDeep, resolveMentions } from '../text/mentions.ts'
import type { Captions } from './caption.ts'
import { type Configurable, resolveSettings } from './settings.ts'

interface Setup {
  readonly variant: string
  readonly parameters?: Partial<Settings>
}

/** The parts of a pattern that can mention nodes, each with the run that it describes. */
interface PatternWithMentions extends Configurable, Pick<Model, 'topology' | 'claims'> {
  readonly situations: readonly Setup[]
  readonly challenges: readonly { readonly setup: Setup }[]
  readonly walkthroughs?: readonly {
    readonly run: Setup
    readonly steps: readonly { readonly run?: Partial<Setup> }[]
  }[]
  captions(settings: Settings, variant: string): Captions
}

/**
 * Each text uses the names in the run that it belongs to. A walkthrough searches the runs of all its steps, and a claim
 * the default run of every variant. The first node with the mentioned id gives the name.
 */
export function withNodeNames<P extends PatternWithMentions>(pattern: P): P {
  const nodesOf = ({ variant, parameters = {} }: Setup) =>
    pattern.topology(resolveSettings(pattern, variant, parameters as Settings), variant, 1).nodes
  const resolve = <T>(value: T, setups: readonly Setup[]) => resolveDeep(value, () => setups.flatMap(nodesOf))
  const defaultSetups = pattern.variants.map(({ id }) => ({ variant: id }))
  const walkthroughs = pattern.walkthroughs?.map((story) =>
    resolve(story, [story.run, ...story.steps.map(({ run }) => ({ ...story.run, ...run }))]),
  )
  return {
    ...pattern,
    claims: resolve(pattern.claims, defaultSetups),
    situations: pattern.situations.map((situation) => resolve(situation, [situation])),
    challenges: pattern.challenges.map((challenge) => resolve(challenge, [challenge.setup])),
    ...(walkthroughs && { walkthroughs }),
    captions: (settings: Settings, variant: string) =>
      resolveCaptions(pattern.captions(settings, variant), nodesOf({ variant, parameters: settings })),
  }
}

function resolveCaptions({ start, next }: Captions, nodes: readonly NodeSpec[]): Captions {
  return {
    start,
    next: (state, event, emit, id, emitRaw) =>
      next(
        state,
        event,
        (caption) => emit({ ...caption, says: resolveMentions(caption.says, { nodes }) }),
        id,
        emitRaw,
      ),
  }
}
