// A slide's boxes have a fixed size, so that the drawing never moves. What does not fit in one is made smaller.
import { type ReactNode, useCallback, useLayoutEffect, useRef } from 'react'
import { useSize } from '../../../view/useSize.ts'
import { useRefit } from '../../ui/browser/useRefit.ts'
import css from './Slides.module.css'

/** Few steps, so that the size of a text does not follow every change in its figures. */
const ZOOMS = [1, 0.9, 0.8, 0.7, 0.6, 0.5]

interface Props {
  /** It must give the box its height. */
  readonly className?: string | undefined
  /** A selector. While nothing in the box matches it, the contents keep their size, and may scroll. */
  readonly onlyWith?: string
  readonly children: ReactNode
}

export function ShrinkToFit({ className = '', onlyWith = '*', children }: Props) {
  const boxRef = useRef<HTMLDivElement>(null)
  const refit = useCallback((box: HTMLElement) => box.querySelector(onlyWith) && shrink(box), [onlyWith])
  useRefit(boxRef, refit)
  // A statechart narrows the slide's boxes, in a window that keeps its size.
  const { width } = useSize(boxRef)
  useLayoutEffect(() => {
    if (boxRef.current && width > 0) refit(boxRef.current)
  }, [refit, width])
  return (
    <div ref={boxRef} className={`${css.fitted} ${className}`}>
      <div>{children}</div>
    </div>
  )
}

/** A text that can fold does so before anything is made smaller. */
function shrink(box: HTMLElement): void {
  const fitsAt = (zoom: number) => {
    box.style.setProperty('--fit', String(zoom))
    return box.scrollHeight <= box.clientHeight
  }
  box.dataset.hasRoom = 'true'
  if (fitsAt(1)) return
  box.dataset.hasRoom = 'false'
  ZOOMS.some(fitsAt)
}
