// Wraps one of the app's screens so that its code loads when it is first shown. Until then it shows a loading message,
// or an error with a retry button.
import { type ComponentType, useCallback, useLayoutEffect, useState } from 'react'
import controls from '../../ui/components/controls.module.css'
import { useShellTexts } from '../../ui/i18n/useShellTexts.ts'
import { createComponentLoader, type LoadOptions } from '../../ui/lazy/componentLoader.ts'
import { linkedPath } from '../../ui/lazy/firstStill.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import css from './LoadingState.module.css'

export function lazyScreen(load: () => Promise<ComponentType>, { preload = true }: LoadOptions = {}): ComponentType {
  const chunk = createComponentLoader(load, preload)

  return function Screen() {
    const m = useShellTexts()
    const [state, setState] = useState<'loading' | 'loaded' | 'failed'>(chunk.get() ? 'loaded' : 'loading')
    const startLoading = useCallback(() => {
      setState('loading')
      chunk.fetch().then(
        () => setState('loaded'),
        () => setState('failed'),
      )
    }, [])
    // Start before the first paint, so that the screen loads in parallel with the pattern.
    useLayoutEffect(() => {
      if (!chunk.get()) startLoading()
    }, [startLoading])
    const Loaded = chunk.get()
    if (Loaded) return <Loaded />
    return (
      <main className={css.container} data-full-page="true" aria-busy={state === 'loading'}>
        {state === 'failed' ? (
          <>
            <p role="alert">{m.loading.failed}</p>
            <button type="button" className={controls.primary} onClick={startLoading}>
              {m.page.retry}
            </button>
          </>
        ) : (
          <LoadingMessage still={linkedPath()} />
        )}
      </main>
    )
  }
}
