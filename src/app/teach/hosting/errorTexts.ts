// Why a hosted plan's file could not be downloaded, in both languages.
import type { LocalizedText } from '../../../text/localizedText.ts'

export function aboutPath(path: string, why: LocalizedText): LocalizedText {
  return {
    en: `The file “${path}” could not be opened. ${why.en}`,
    fr: `Impossible d’ouvrir le fichier «\u202f${path}\u202f». ${why.fr}`,
  }
}

/** A browser does not tell a lost connection from a redirect to another site's login. */
export const noAnswer: LocalizedText = {
  en: 'The site could not be reached. Check your connection or, if the site has a login, log in again.',
  fr: 'Le site est injoignable. Vérifiez votre connexion ou, si le site demande de s’identifier, reconnectez-vous.',
}

export const missing: LocalizedText = {
  en: 'This site has no such file. Check the address, or ask your teacher.',
  fr: 'Ce site ne contient pas ce fichier. Vérifiez l’adresse, ou adressez-vous à votre enseignant.',
}

export const webPage: LocalizedText = {
  en: 'The site sent a web page instead, perhaps its login page. Log in, and try again.',
  fr: 'Le site a envoyé une page web à sa place, peut-être sa page de connexion. Connectez-vous, puis réessayez.',
}

export function refused(status: number): LocalizedText {
  return {
    en: `The site refused access to it (error ${status}). Log in, and try again.`,
    fr: `Le site en a refusé l’accès (erreur\u00a0${status}). Connectez-vous, puis réessayez.`,
  }
}

export function hostError(status: number): LocalizedText {
  return {
    en: `The site responded with error ${status}. Try again later.`,
    fr: `Le site a répondu par l’erreur\u00a0${status}. Réessayez plus tard.`,
  }
}
