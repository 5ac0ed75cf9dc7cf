import { type RefObject, useLayoutEffect } from 'react'

/**
 * Scrolls a statechart that is larger than its viewport so that the current state is in the middle. It does so
 * again when `sizeKey` changes.
 */
export function useCentredState(
  viewport: RefObject<HTMLElement | null>,
  states: ReadonlySet<string>,
  sizeKey: string,
): void {
  // The set is rebuilt whenever the node handles an event. Only a change of state should undo the user's own scrolling.
  const stateKey = [...states].join()
  useLayoutEffect(() => {
    // Nested states come after their parents, so the last one is the innermost.
    const state = [...(viewport.current?.querySelectorAll('[aria-current]') ?? [])].at(-1)
    if (!viewport.current || !state || !stateKey) return
    const outer = viewport.current.getBoundingClientRect()
    const inner = state.getBoundingClientRect()
    viewport.current.scrollBy(
      inner.x + inner.width / 2 - (outer.x + outer.width / 2),
      inner.y + inner.height / 2 - (outer.y + outer.height / 2),
    )
  }, [viewport, stateKey, sizeKey])
}
