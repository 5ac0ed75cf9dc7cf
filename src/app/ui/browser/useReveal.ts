// A long dialog can leave a new message out of sight.
import { type RefObject, useEffect, useRef } from 'react'

/** Returns a ref whose element is scrolled into view whenever there is a new `message`. */
export function useReveal<Target extends Element>(message: unknown): RefObject<Target | null> {
  const target = useRef<Target>(null)
  useEffect(() => {
    if (message) target.current?.scrollIntoView({ block: 'nearest' })
  }, [message])
  return target
}
