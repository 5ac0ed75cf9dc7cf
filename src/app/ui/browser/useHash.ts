// The start page keeps its open dialog in the URL hash, so that the browser's Back button returns to that dialog.
import { useEffect, useState } from 'react'
import { browser } from '../../../session/navigation/browser.ts'
import { isPageHash } from '../../../session/navigation/router.ts'

/** Returns the hash and a function that replaces it without adding a history entry. */
export function useHash(): readonly [string, (hash: string) => void] {
  const [hash, setHash] = useState(() => browser.hash())
  useEffect(() => {
    // The link of a run leaves the page as it is, since that run may not open.
    const onPopState = () => isPageHash(browser.hash()) && setHash(browser.hash())
    addEventListener('popstate', onPopState)
    return () => removeEventListener('popstate', onPopState)
  }, [])
  const replace = (next: string) => {
    browser.replace(next, browser.entryId())
    setHash(next)
  }
  return [hash, replace]
}
