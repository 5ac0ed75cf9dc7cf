// How a participant shows its lock queue. Every change to it is recorded in full in the trace, and under overload it holds
// hundreds of transfers. Simplified: only the first ones are named, followed by a count of the rest, such as `+12`.

const MAX_NAMED = 20

type ShownQueue = readonly string[] | null

export function showQueue(queue: readonly { readonly tx: number }[]): ShownQueue {
  if (queue.length === 0) return null
  const names = queue.slice(0, MAX_NAMED).map(({ tx }) => `t${tx}`)
  return queue.length > MAX_NAMED ? [...names, `+${queue.length - MAX_NAMED}`] : names
}

export function namesInQueue(shown: ShownQueue | undefined): readonly string[] {
  return shown?.slice(0, MAX_NAMED) ?? []
}

export function queueLength(shown: ShownQueue | undefined): number {
  return namesInQueue(shown).length + Number(shown?.[MAX_NAMED] ?? 0)
}
