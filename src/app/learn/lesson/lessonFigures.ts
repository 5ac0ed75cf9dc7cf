// Finds the figures in a lesson's HTML, and the place by which an embed refers to each.

const FIGURE_PREFIX = 'figure:'

export interface FoundFigure {
  readonly image: Element
  readonly spec: string
  readonly description: string
  /** The id of the heading above it, or null in the introduction. */
  readonly section: string | null
  /** Counts from 1 in each section, so that a change to another section leaves an embed as it is. */
  readonly number: number
}

/** Returns what follows `figure:`, or undefined if the element is not a figure. */
export function specOf(image: Element | null): string | undefined {
  const source = image?.getAttribute('src')
  return source?.startsWith(FIGURE_PREFIX) ? source.slice(FIGURE_PREFIX.length) : undefined
}

export function listFigures(body: HTMLElement): FoundFigure[] {
  const figures: FoundFigure[] = []
  let section: string | null = null
  let number = 0
  for (const element of body.querySelectorAll('h2[id], h3[id], img')) {
    const spec = specOf(element)
    if (spec !== undefined) {
      number += 1
      figures.push({ image: element, spec, description: element.getAttribute('alt') ?? '', section, number })
    } else if (element.id) {
      section = element.id
      number = 0
    }
  }
  return figures
}
