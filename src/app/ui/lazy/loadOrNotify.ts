import { useSession } from '../../../session/store.ts'
import { toLocalizedText } from '../i18n/messages.ts'

/** Waits for code that is loaded on demand. If it cannot be fetched, tells the user and returns null. */
export function loadOrNotify<Module>(loading: Promise<Module>): Promise<Module | null> {
  return loading.catch(() => {
    useSession.getState().showNotice(toLocalizedText((m) => m.loading.failed))
    return null
  })
}
