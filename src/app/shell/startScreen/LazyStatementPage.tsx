import { lazyScreen } from '../loading/lazyScreen.tsx'

export const LazyStatementPage = lazyScreen(async () => (await import('./StatementPage.tsx')).StatementPage, {
  preload: false,
})
