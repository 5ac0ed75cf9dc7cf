import { lazyPanel } from '../../ui/lazy/lazyComponent.tsx'

/** The Network view, which a lab does not need while it shows its picture. */
export const LazyStageArea = lazyPanel(async () => (await import('./StageArea.tsx')).StageArea)
