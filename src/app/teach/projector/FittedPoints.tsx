// A list of points, in the largest type that lets it fit its box. The projector, the printed slides and the editor share it.

import { useLayoutEffect, useRef } from 'react'
import { useSize } from '../../../view/useSize.ts'
import css from './FittedPoints.module.css'
import { PointList } from './PointList.tsx'

/** The largest size of a teacher's points, in ems. */
export const MAX_POINT_SIZE = 1.5

const POINTS_PER_COLUMN = 16
/** Each halves the range of sizes, which leaves it below a hundredth of an em. */
const HALVINGS = 8

interface Props {
  readonly points: readonly string[]
  readonly isNumbered?: boolean
  /** In ems. */
  readonly maxSize: number
}

export function FittedPoints({ points, isNumbered = false, maxSize }: Props) {
  const boxRef = useRef<HTMLDivElement>(null)
  const listRef = useRef<HTMLOListElement>(null)
  const { width, height } = useSize(boxRef)
  const text = points.join('\n')
  useLayoutEffect(() => {
    if (listRef.current && width > 0 && text !== '') fitList(listRef.current, height, maxSize)
  }, [text, width, height, maxSize])
  const columnCount = Math.ceil(points.length / POINTS_PER_COLUMN)
  return (
    <div ref={boxRef} className={css.box}>
      {points.length > 0 && <PointList ref={listRef} points={points} isNumbered={isNumbered} style={{ columnCount }} />}
    </div>
  )
}

function fitList(list: HTMLElement, height: number, maxSize: number): void {
  const fitsAt = (size: number) => {
    list.style.fontSize = `${size}em`
    return list.offsetHeight <= height
  }
  if (fitsAt(maxSize)) return
  let [fitting, overflowing] = [0, maxSize]
  for (let halving = 0; halving < HALVINGS; halving++) {
    const size = (fitting + overflowing) / 2
    if (fitsAt(size)) fitting = size
    else overflowing = size
  }
  fitsAt(fitting)
}
