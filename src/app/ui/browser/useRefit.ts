import { type RefObject, useLayoutEffect } from 'react'

/** Calls `adjust` before each paint that follows a change in the box's contents or in the window's size. */
export function useRefit(boxRef: RefObject<HTMLElement | null>, adjust: (box: HTMLElement) => void): void {
  useLayoutEffect(() => {
    const box = boxRef.current
    if (!box) return
    const refit = () => adjust(box)
    refit()
    // The contents follow the run without rendering the box's component.
    const observer = new MutationObserver(refit)
    observer.observe(box, { childList: true, characterData: true, subtree: true })
    addEventListener('resize', refit)
    return () => {
      observer.disconnect()
      removeEventListener('resize', refit)
    }
  }, [boxRef, adjust])
}
