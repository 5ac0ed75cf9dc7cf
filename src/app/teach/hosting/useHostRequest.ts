import { useEffect, useState } from 'react'

export interface HostRequest<Result> {
  /** Undefined while the request is under way. */
  readonly outcome: { readonly result: Result; readonly at: number } | undefined
  repeat(): void
}

/** Calls `request` when the component appears, when the name changes, and on demand. */
export function useHostRequest<Result>(request: (name: string) => Promise<Result>, name: string): HostRequest<Result> {
  const [count, setCount] = useState(0)
  const [outcome, setOutcome] = useState<{ key: string; result: Result; at: number }>()
  const key = `${name} ${count}`
  useEffect(() => {
    let isCurrent = true
    void request(name).then((result) => isCurrent && setOutcome({ key, result, at: Date.now() }))
    return () => {
      isCurrent = false
    }
  }, [request, name, key])
  return { outcome: outcome?.key === key ? outcome : undefined, repeat: () => setCount(count + 1) }
}
