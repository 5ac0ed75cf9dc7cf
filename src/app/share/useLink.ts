// The whole address of the open run, as it is given to others; null while it is being written.
import { useEffect, useState } from 'react'
import type { Pattern } from '../../patterns/definePattern.ts'
import { writeLink } from '../../runs/link.ts'
import { useSession } from '../../session/run.ts'
import type { Run } from '../../sim/run.ts'

export function useLink(run: Run, pattern: Pattern, atUs: number | null) {
  const comparison = useSession((session) => session.comparison)
  const [link, setLink] = useState<{ readonly url: string; readonly tooLong: boolean } | null>(null)
  useEffect(() => {
    let current = true
    setLink(null)
    void writeLink(run, pattern, { atUs, comparison }).then(({ hash, tooLong }) => {
      if (current) setLink({ url: `${location.origin}${location.pathname}${hash}`, tooLong })
    })
    return () => {
      current = false
    }
  }, [run, pattern, atUs, comparison])
  return link
}
