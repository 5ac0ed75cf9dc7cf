import type { ComponentProps } from 'react'
import css from './FittedPoints.module.css'

/** A point that was typed or pasted with a dash, a bullet or a number gets no second marker. */
const TYPED_MARKER = /^(?:[-–—•*■□▪●○◦➢►→]|\d+[.)])\s/

interface Props extends Pick<ComponentProps<'ol'>, 'ref' | 'style'> {
  readonly points: readonly string[]
  readonly isNumbered?: boolean | undefined
}

export function PointList({ points, isNumbered, ...props }: Props) {
  const List = isNumbered ? 'ol' : 'ul'
  return (
    <List className={css.points} {...props}>
      {points.map((point, index) => (
        <li key={index} data-marked={TYPED_MARKER.test(point)}>
          {point}
        </li>
      ))}
    </List>
  )
}
