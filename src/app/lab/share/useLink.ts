// Builds the full, shareable URL of a run.

import { useEffect, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import { writeLink } from '../../../runs/links/link.ts'
import type { Run } from '../../../sim/run.ts'
import { pageUrl } from './pageUrl.ts'

interface Link {
  readonly url: string
  /** True if the URL is long enough that the user should be warned before sharing it. */
  readonly tooLong: boolean
}

/** Returns the run's link, or null while it is being encoded. If `atUs` is set, the link opens at that time. */
export function useLink(
  run: Run,
  pattern: Pattern,
  atUs: number | null = null,
  comparison: Comparison | null = null,
  explainedClaim?: string,
): Link | null {
  const [link, setLink] = useState<Link | null>(null)
  useEffect(() => {
    let isCurrent = true
    setLink(null)
    void writeLink(run, pattern, { atUs, comparison, explainedClaim }).then(({ hash, tooLong }) => {
      if (isCurrent) setLink({ url: pageUrl(hash), tooLong })
    })
    return () => {
      isCurrent = false
    }
  }, [run, pattern, atUs, comparison, explainedClaim])
  return link
}
