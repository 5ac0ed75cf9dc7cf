import type { ReactNode } from 'react'
import { openSide } from '../../../session/side.ts'
import { twin } from '../../../session/twin.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import css from './Compare.module.css'
import { useIsBehind } from './useComparison.ts'

interface TableProps {
  readonly caption: string
  readonly firstHeading: string
  readonly children: ReactNode
}

/** A table with three columns: the name of an item, its value in the open run and its value in the twin. */
export function ComparisonTable({ caption, firstHeading, children }: TableProps) {
  const names = useSideNames()
  const isBehind = [useIsBehind(openSide), useIsBehind(twin)].includes(true)
  return (
    <table className={css.table} aria-busy={isBehind}>
      <caption className="visually-hidden">{caption}</caption>
      <thead>
        <tr>
          <th scope="col">{firstHeading}</th>
          <th scope="col">{names.open}</th>
          <th scope="col">{names.twin}</th>
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  )
}
