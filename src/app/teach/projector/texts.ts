// The texts that only the projector shows.
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  keyTerms: (count: number): string => enFormat.plural(count, 'Key term', 'Key terms'),
  simulatedTime: 'Simulated time',
  upNext: 'Up next',
  endOfPlan: 'End of the course plan',
  scan: 'Scan the code to open it.',
  tooLong: 'This link is too long for a QR code. Send it to the class.',
  localOnly: 'This address only works on this computer.',
}

const fr: typeof en = {
  keyTerms: (count) => frFormat.plural(count, 'Terme clé', 'Termes clés'),
  simulatedTime: 'Temps simulé',
  upNext: 'À suivre',
  endOfPlan: 'Fin du plan de cours',
  scan: 'Scannez le code pour y accéder.',
  tooLong: 'Ce lien est trop long pour un QR code. Envoyez-le à la classe.',
  localOnly: 'Cette adresse ne fonctionne que sur cet ordinateur.',
}

export const projectorTexts = { en, fr }
