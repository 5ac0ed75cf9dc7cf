// Loads what a figure needs: its pattern and its picture.

import { useEffect, useReducer, useState } from 'react'
import type { Picture } from '../../../drawing/picture.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { type Figure, resolveFigure } from '../../../runs/figures/figure.ts'
import type { FigureSpec } from '../../../runs/figures/figureSpec.ts'
import type { Run } from '../../../sim/run.ts'
import { pictureLoaderOf } from '../../display/picture/pictureLoaders.ts'

interface LoadedFigure {
  readonly figure: Figure
  readonly picture: Picture<unknown>
}

/** Returns the figure, and a function that retries a failed load. It loads even when far away, so that it can be printed. */
export function useFigure(
  patternId: string,
  spec: FigureSpec,
  run?: Run,
): readonly [LoadedFigure | 'loading' | 'failed', retry: () => void] {
  const [loaded, setLoaded] = useState<LoadedFigure | 'loading' | 'failed'>('loading')
  const [attempt, retry] = useReducer((count: number) => count + 1, 0)
  useEffect(() => {
    let isCurrent = true
    setLoaded('loading')
    loadFigure(patternId, spec, run).then(
      (figure) => isCurrent && setLoaded(figure),
      () => isCurrent && setLoaded('failed'),
    )
    return () => {
      isCurrent = false
    }
  }, [patternId, spec, run, attempt]) // `retry` increments `attempt`, which runs the effect again
  return [loaded, retry]
}

async function loadFigure(patternId: string, spec: FigureSpec, run?: Run): Promise<LoadedFigure> {
  const [pattern, picture] = await Promise.all([loadPattern(patternId), pictureLoaderOf(patternId)?.()])
  if (!pattern || !picture) throw new Error(`There is no picture for ${patternId}.`)
  return { figure: resolveFigure(spec, pattern, run), picture }
}
