import { openSide } from '../../../session/side.ts'
import { twin } from '../../../session/twin.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { nameSides, type SideNames } from './comparedFields.ts'

/** Names the two runs of the current comparison. The names are empty until both runs exist. */
export function useSideNames(): SideNames {
  const m = useMessages()
  const pattern = openSide.useStore((session) => session.pattern)
  const comparison = openSide.useStore((session) => session.comparison)
  const run = openSide.useStore((session) => session.run)
  const twinRun = twin.useStore((session) => session.run)
  if (!pattern || !comparison || !run || !twinRun) return { open: '', twin: '' }
  return nameSides(run, twinRun, comparison, pattern, m)
}
