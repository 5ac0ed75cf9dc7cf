import { useLayoutEffect } from 'react'
import type { StoreApi } from 'zustand'

/** Keeps a shared flag at `isSet` while the component is mounted, and clears it afterwards. */
export function useFlag(flag: StoreApi<boolean>, isSet: boolean): void {
  useLayoutEffect(() => {
    flag.setState(isSet)
    return () => flag.setState(false)
  }, [flag, isSet])
}
