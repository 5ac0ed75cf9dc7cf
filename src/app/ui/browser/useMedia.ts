import { useCallback, useMemo, useSyncExternalStore } from 'react'

/** Matches small screens, where the side panels become bottom sheets. The stylesheets repeat this query. */
export const COMPACT_QUERY = '(max-width: 56.25rem), (max-height: 30rem)'

/**
 * Matches a phone held sideways, where the lab's controls fold into one menu. With a mouse, a window this short is
 * usually zoomed in, and scrolls instead. The stylesheets repeat this query.
 */
const SIDEWAYS_QUERY = '(max-height: 30rem) and (min-width: 35rem) and (pointer: coarse)'

export function useMedia(query: string): boolean {
  const list = useMemo(() => matchMedia(query), [query])
  const subscribe = useCallback(
    (listener: () => void) => {
      list.addEventListener('change', listener)
      return () => list.removeEventListener('change', listener)
    },
    [list],
  )
  return useSyncExternalStore(subscribe, () => list.matches)
}

export function useCompact(): boolean {
  return useMedia(COMPACT_QUERY)
}

export function useSideways(): boolean {
  return useMedia(SIDEWAYS_QUERY)
}
