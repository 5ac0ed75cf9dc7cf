// A design has no connection from a cache to what it fronts, so an exported flowchart may need an arrow that says it.
import type { Design } from '../../design.ts'
import { stepsOf } from '../../document/wiring.ts'
import { fitLimits } from '../adapt/fitLimits.ts'
import { buildDesign } from '../sketch/buildDesign.ts'
import { type Arrow, type Box, distinctArrows } from '../sketch/sketch.ts'

/** `caller` reads the component `to` through the cache `from`. */
type CachedRead = Arrow & { readonly caller: string }

/** Returns the arrows without which the import would guess wrong. One can mislead another caller, who then needs its own. */
export function originArrowsOf(design: Design, arrows: readonly Arrow[] = []): readonly Arrow[] {
  const reads = cachedReadsOf(design)
  if (reads.length === 0) return arrows
  const guessed = importedReadsOf(design, arrows).map(print)
  const wrong = reads.filter((read) => !guessed.includes(print(read)))
  const needed = distinctArrows([...arrows, ...wrong])
  return needed.length > arrows.length ? originArrowsOf(design, needed) : arrows
}

const print = ({ caller, from, to }: CachedRead): string => `${caller} ${from} ${to}`

function cachedReadsOf({ components }: Design): CachedRead[] {
  return components.flatMap((component) =>
    stepsOf(component).flatMap(({ step }) =>
      'call' in step && step.cache && !step.write ? { caller: component.id, from: step.cache, to: step.call } : [],
    ),
  )
}

function importedReadsOf({ components, connections }: Design, arrows: readonly Arrow[]): CachedRead[] {
  const boxes = components.map(({ id, kind }): Box => {
    const origins = arrows.flatMap(({ from, to }) => (from === id ? to : []))
    return { key: id, name: id, kind, isExact: true, origins }
  })
  const sketch = fitLimits({ boxes, arrows: connections, notes: [] })
  const built = buildDesign(sketch)
  if ('why' in built) return []
  const keyOf = (id: string) => sketch.boxes[built.design.components.findIndex((one) => one.id === id)]?.key ?? ''
  return cachedReadsOf(built.design).map(({ caller, from, to }) => ({
    caller: keyOf(caller),
    from: keyOf(from),
    to: keyOf(to),
  }))
}
