import { type RefObject, useLayoutEffect } from 'react'

/**
 * Keeps a list that scrolls at its last row, and pads its end so that the first row in view is whole. The style sheet
 * reads `--last-row`, the least room that the list needs, and `--spare`, the padding.
 */
export function useWholeRows(listRef: RefObject<HTMLElement | null>, rowCount: number): void {
  useLayoutEffect(() => {
    const list = listRef.current
    if (!list) return
    const refit = () => {
      const heights = [...list.children].map((row) => row.getBoundingClientRect().height).reverse()
      list.parentElement?.style.setProperty('--last-row', `${heights[0] ?? 0}px`)
      list.style.setProperty('--spare', '0px')
      list.style.setProperty('--spare', `${spareRoom(list.getBoundingClientRect().height, heights)}px`)
      list.scrollTop = list.scrollHeight
    }
    refit()
    // A change of size within the observer's own callback would be reported as an error.
    const observer = new ResizeObserver(() => requestAnimationFrame(refit))
    for (const element of [list, ...list.children]) observer.observe(element)
    return () => observer.disconnect()
  }, [listRef, rowCount])
}

/** Returns the room that the whole rows leave, or 0 if they all fit. Layout may round by half a pixel. */
function spareRoom(room: number, heights: readonly number[]): number {
  let left = room
  for (const height of heights) {
    if (height > left + 0.5) return Math.max(0, left)
    left -= height
  }
  return 0
}
