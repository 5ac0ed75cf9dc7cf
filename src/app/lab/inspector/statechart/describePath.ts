// Names the path that a statechart has taken within one instant, such as “leader → fenced off → follower”.
import type { DetailTexts } from '../detailTexts.ts'

export interface PathStep {
  /** `starts` begins a life, `stays` is a loop that does not enter its state again, and `enters` is any other change. */
  readonly kind: 'starts' | 'stays' | 'enters'
  /** The titles of the states. A step that has no source, such as a recovery, continues the path. */
  readonly source: string | null
  readonly target: string
}

export function describePath(path: readonly PathStep[], texts: DetailTexts): string {
  const clauses: string[] = []
  for (const [index, { kind, source, target }] of path.entries()) {
    const previous = path[index - 1]
    // A state's name alone would read as something that has just happened, such as "accepted" on a Prepare.
    if (kind === 'starts') clauses.push(texts.startsIn(target))
    else if (kind === 'stays') {
      if (previous?.kind !== 'stays') clauses.push(texts.staysIn(target))
    } else {
      const start = previous && previous.kind !== 'stays' ? clauses.pop() : source
      clauses.push(start ? texts.change(start, target) : target)
    }
  }
  return clauses.join(texts.thenSeparator)
}
