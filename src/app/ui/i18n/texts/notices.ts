import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  notices: {
    label: 'Notifications',
    settingsWarnings: 'Warnings about the settings',
    dismiss: 'Dismiss',
    limit: (us: number, limit: string) => `The run stops at ${enFormat.seconds(us)}: ${limit}`,
    machineError: (node: string, detail: string) => `Error on ${node}: ${detail}`,
    restarted: 'The simulation stopped responding and was restarted. Your run has not changed.',
    otherEngine: (engine: string) =>
      `This run was created with a different version of the simulator (engine ${engine}). It plays with the current rules, so it may differ from what its author saw.`,
    selectNode: 'Select a node first. Click or tap one, or focus it with the keyboard and press Enter.',
    selectLink: 'Select a link first. Click or tap one, or focus it with the keyboard and press Enter.',
  },

  /** Notes for a long run, of which the page only keeps a part in memory. */
  longRun: {
    resimulating: 'Reloading this part of the run…',
    simulationBehind: 'Waiting for the simulation to reach this point…',
    loadedRange: (from: number, to: number) =>
      `Only events from ${enFormat.clock(from)} to ${enFormat.clock(to)} are loaded. Move along the timeline to load others.`,
    causeNotLoaded: 'The cause is in an earlier part of the run. Go back in time to load it.',
  },

  /** Why a run was stopped early. Each text follows a colon in another sentence. */
  limits: {
    events:
      'it produced too many events, either in total or within one second. Lower the request rate or shorten the run.',
    instant: 'the nodes keep exchanging messages without any time passing. Add some network latency.',
    inFlight: 'too many messages are in flight. Reduce the request rate, the delays or the duplication.',
    waiting: (node: string) =>
      `too many messages are queued at ${node}, which is paused or too slow. End the fault sooner, or lower the request rate.`,
    machine: 'a node’s code threw an error. Undo your last change, or open another run.',
  },
}

const fr: typeof en = {
  notices: {
    label: 'Notifications',
    settingsWarnings: 'Avertissements sur les paramètres',
    dismiss: 'Fermer la notification',
    limit: (us, limit) => `L’exécution s’arrête à ${frFormat.seconds(us)} : ${limit}`,
    machineError: (node, detail) => `Erreur sur ${node} : ${detail}`,
    restarted: 'La simulation ne répondait plus et a été relancée. Votre exécution n’a pas changé.',
    otherEngine: (engine) =>
      `Cette exécution a été créée avec une autre version du simulateur (moteur ${engine}). Elle suit les règles actuelles : son déroulement peut donc différer de celui que son auteur a observé.`,
    selectNode: 'Sélectionnez d’abord un nœud : cliquez dessus, ou placez-y le focus et appuyez sur Entrée.',
    selectLink: 'Sélectionnez d’abord un lien : cliquez dessus, ou placez-y le focus et appuyez sur Entrée.',
  },

  longRun: {
    resimulating: 'Rechargement de cette partie de l’exécution…',
    simulationBehind: 'La simulation n’a pas encore atteint cet instant…',
    loadedRange: (from, to) =>
      `Seuls les événements de ${frFormat.clock(from)} à ${frFormat.clock(to)} sont chargés. Déplacez-vous sur la chronologie pour voir les autres.`,
    causeNotLoaded: 'La cause se trouve plus tôt dans l’exécution. Revenez en arrière pour la charger.',
  },

  limits: {
    events: 'elle a produit trop d’événements, au total ou en une seconde. Réduisez le débit de requêtes ou la durée.',
    instant: 'les nœuds échangent des messages en boucle sans que le temps avance. Ajoutez de la latence au réseau.',
    inFlight: 'trop de messages sont en transit. Réduisez le débit de requêtes, les retards ou les doublons.',
    waiting: (node) =>
      `trop de messages s’accumulent sur ${node}, qui est en pause ou ne suit pas le rythme. Arrêtez la panne plus tôt, ou réduisez le débit de requêtes.`,
    machine: 'le code d’un nœud a levé une erreur. Annulez votre dernière modification, ou ouvrez une autre exécution.',
  },
}

export const noticeTexts = { en, fr }
