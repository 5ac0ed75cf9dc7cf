import { useLayoutEffect } from 'react'
import { goToNextSlide } from './clicker.ts'
import { closeProjector } from './projectorMode.ts'

/** Gives Space and Escape to a slide that has no run. On the other slides, they belong to the story or to the lab. */
export function useTextSlideKeys(): void {
  useLayoutEffect(() => {
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [])
}

function onKeyDown(event: KeyboardEvent): void {
  if (document.querySelector('dialog[open]')) return
  if (event.key === ' ' && !event.repeat && !(event.target instanceof HTMLButtonElement)) goToNextSlide()
  if (event.key !== 'Escape') return
  // The same key press would otherwise close the plan's dialog as it reappears.
  event.preventDefault()
  closeProjector()
}
