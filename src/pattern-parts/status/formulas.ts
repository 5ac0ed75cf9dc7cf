// To be deleted: what the marks replace.
import type { Ruling, Status } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counting } from './say.ts'
import { describeStrain, type Strain } from './strain.ts'

export const isHeavyLoss = (strain: Strain | undefined): boolean => (strain?.lossPercent ?? 0) >= 60

export const unsureIf = (mayGetNowhere: boolean, status: Status): Status =>
  mayGetNowhere && status.level === 'degraded' ? { level: null, says: status.says } : status

export const strainStatus = (strain: Strain, _isNearLimit: boolean, tolerated?: LocalizedText): Ruling =>
  counting(describeStrain(strain, tolerated))
