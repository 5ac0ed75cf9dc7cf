// Scans the open run for the rows that match the log's filter, while the log is mounted.
import { useEffect, useLayoutEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { captions, frames } from '../../../session/playback/playback.ts'
import { recording, useSession } from '../../../session/store.ts'
import type { Topology } from '../../../sim/model.ts'
import type { NarrationContext } from '../../display/narration/describeEvent.ts'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { createLogScanner, type LogScanner } from './filtering/logScanner.ts'
import { createMatcher, type LogFilter } from './filtering/matcher.ts'
import { useLogStore } from './logStore.ts'

export interface LogRows {
  readonly narrationContext: NarrationContext
  readonly scanner: LogScanner
}

const environment = {
  trace: () => recording().events,
  now: () => performance.now(),
  schedule: (slice: () => void) => setTimeout(slice),
}

export function useLogRows(pattern: Pattern, topology: Topology | null): LogRows | null {
  const m = useMessages()
  const filter = useFilter()
  const recordingVersion = useSession((session) => session.recordingVersion)
  const [scanner] = useState(() => createLogScanner(environment))
  useSyncExternalStore(scanner.subscribe, scanner.version)
  // Every edit creates a new but equal topology. Compare by value to avoid restarting the scan.
  const nodesJson = JSON.stringify(topology?.nodes)
  const narrationContext = useMemo<NarrationContext>(
    () => ({ m, pattern, topology: { nodes: JSON.parse(nodesJson ?? '[]') } }),
    [m, pattern, nodesJson],
  )
  // New captions restart the scan, so only a search follows them.
  const searched = useAtPlayhead(() => (filter.text === '' ? null : captions()))
  const match = useMemo(
    () => createMatcher(filter, narrationContext, searched ?? []),
    [filter, narrationContext, searched],
  )

  useLayoutEffect(() => {
    scanner.filter(match, frames.current().snapshot.index)
    return scanner.stop
  }, [scanner, match])
  useEffect(() => {
    // The condition is always true. It only makes `recordingVersion` a dependency that the linter accepts.
    if (recordingVersion >= 0) scanner.traceChanged()
  }, [scanner, recordingVersion])
  return topology && { narrationContext, scanner }
}

/** Derives the matcher's filter from the log store. */
function useFilter(): LogFilter {
  const text = useLogStore((log) => log.text)
  const kinds = useLogStore((log) => log.kinds)
  const nodes = useLogStore((log) => log.nodes)
  const selectedNode = useLogStore((log) => (log.onlySelected ? log.selectedNode : null))
  return useMemo(
    () => ({ text, kinds, nodes: selectedNode === null ? nodes : [selectedNode] }),
    [text, kinds, nodes, selectedNode],
  )
}
