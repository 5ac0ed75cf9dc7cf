import type { LocalizedText } from '../../../text/localizedText.ts'

export const TEXTS = {
  state: { en: 'state', fr: 'état' },
  inSnapshot: { en: 'in a snapshot', fr: 'dans un snapshot' },
  lost: { en: 'lost', fr: 'perdu' },
  acknowledgedAndLost: { en: 'acknowledged, then lost', fr: 'confirmée, puis perdue' },
  committedAndLost: { en: 'committed, then lost', fr: 'validée, puis perdue' },
  overwritten: (count: number): LocalizedText => ({ en: 'overwritten', fr: count > 1 ? 'écrasées' : 'écrasée' }),
  elected: (count: number): LocalizedText => ({
    en: `${count} ${count === 1 ? 'leader' : 'leaders'} elected`,
    fr: `${count} ${count > 1 ? 'leaders élus' : 'leader élu'}`,
  }),
  committed: (command: string, copies: number, members: number): LocalizedText => ({
    en: `${command} committed: ${copies} of ${members} copies`,
    fr: `${command} validé\u202f: ${copies} copie${copies > 1 ? 's' : ''} sur ${members}`,
  }),
  pending: (command: string, copies: number, members: number): LocalizedText => ({
    en: `${command} pending: ${copies} of ${members} copies`,
    fr: `${command} en attente\u202f: ${copies} copie${copies > 1 ? 's' : ''} sur ${members}`,
  }),
}
