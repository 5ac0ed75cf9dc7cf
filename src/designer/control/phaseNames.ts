import type { LocalizedText } from '../../text/localizedText.ts'
import type { Phase } from './configuration.ts'

export const PHASE_NAMES: Readonly<Record<Phase, LocalizedText>> = {
  serving: { en: 'in service', fr: 'en service' },
  starting: { en: 'starting', fr: 'démarrage' },
  draining: { en: 'draining', fr: 'drainage' },
  off: { en: 'not running', fr: 'à l’arrêt' },
  primary: { en: 'primary', fr: 'primaire' },
  standby: { en: 'standby', fr: 'secours' },
  promoting: { en: 'taking over', fr: 'promotion' },
  lost: { en: 'given up', fr: 'écarté' },
}
